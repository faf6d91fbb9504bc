import type { ClusterView } from '../../../history/cluster/cluster-view.js';
import { type Health, stalledRejoins } from '../../../history/cluster/verdict.js';
import type { History } from '../../../history/history.js';
import { timelineOf } from '../../../history/timeline/timeline.js';
import { clock } from '../../../text/notation.js';
import { list, verb } from '../../../text/phrases.js';

export interface RecoveryNews {
  readonly text: string;
  /** Identifies a result, which the user can close. Missing while the recovery is unfinished. */
  readonly key?: string;
}

/** Faults that need no process to end, and no injected fault. */
const outages: readonly Health[] = ['quorum-lost', 'no-quorum-seen', 'full', 'disconnected'];

/** What to say about the latest recovery; null if there is none, or a later fault matters more. */
export function recoveryNews(history: History, present: ClusterView): RecoveryNews | null {
  const { recovery, verdict } = present;
  if (!recovery) return null;
  if (recovery.step === 'comparing') {
    return { text: 'Recovering: the nodes stop, and their logs are compared.' };
  }
  const { step, survivor, keptIn, problem } = recovery;
  if (step === 'rebuilding') {
    return { text: problem ?? `Recovering from ${survivor}, which has the newest log.` };
  }
  const { memberships, processEvents, faults } = timelineOf(history);
  const at = memberships.findLast(({ isRecovery }) => isRecovery)?.t ?? present.at;
  const hasLaterFault =
    outages.includes(verdict.health) ||
    faults.some(({ from }) => from > at) ||
    processEvents.some(({ t, what }) => t > at && what !== 'started');
  const stalled = stalledRejoins(present);
  const advice =
    stalled.length > 0
      ? `${list(stalled)} ${verb(stalled, 'is not running, and rejoins when it runs', 'are not running, and rejoin when they run')} again.`
      : problem;
  if (hasLaterFault && advice === undefined) return null;
  const next = advice ?? `The other nodes' old volumes, if they had any, are in ${keptIn}.`;
  return {
    text: `The cluster was recovered from ${survivor} at ${clock(at).slice(0, 8)}. ${next}`,
    key: `${keptIn} ${advice ?? ''}`,
  };
}

import { type NodeId, RaftError, type RaftNode, type RaftStatus } from '@quorate/raft';
import { changesFeature, warn } from '@quorate/raft/typed-support';
import { encodeCommand } from '../commands.js';
import type { Proposer } from '../sending/proposer.js';
import { noHistory } from '../stored-state.js';
import type { CallLog } from './call-log.js';

/** A member is usually only a moment behind the others, which is worth no warning. */
const warnAfterMs = 2000;
const pollMs = 10;

/**
 * Resolves when the cluster has switched from calls to changes: see README.md. It also resolves when a snapshot has replaced
 * the state, which then needs a new digest.
 */
export async function switchToChanges(callLog: CallLog, proposer: Proposer): Promise<void> {
  const { id: from, clock, node } = proposer;
  const { root } = callLog.stored;
  const digest = callLog.digest();
  await proposer.prepare(encodeCommand({ from, type: 'digest', digest }));
  let warnAt = clock.now() + warnAfterMs;
  while (callLog.awaitsSwitch && callLog.stored.root === root) {
    const { majority, missing } = tally(callLog, node.status);
    if (majority === digest || (majority === undefined && missing.length === 0)) {
      await proposer.prepare(encodeCommand({ from, type: 'switch', digest }));
      continue;
    }
    if (majority === undefined && clock.now() >= warnAt) {
      warn(waitsFor(from, missing));
      warnAt = Infinity;
    }
    await proposer.pause(pollMs);
  }
}

/** The digest of a majority of the members, and the members that have logged none. */
function tally({ digests }: CallLog, { configuration }: RaftStatus) {
  const { members, outgoing } = configuration;
  const ids = [...new Set([...members, ...(outgoing ?? [])].map(({ id }) => id))];
  const all = ids.flatMap((id) => digests.get(id) ?? []);
  return {
    majority: all.find((one) => all.filter((other) => other === one).length > ids.length / 2),
    missing: ids.filter((id) => !digests.has(id)),
  };
}

function waitsFor(id: NodeId, missing: readonly NodeId[]): string {
  return (
    `${id} has not finished the upgrade from Quorate 0.1: it waits for the state of ${missing.join(', ')}, because no ` +
    'majority of the replicas has the same state yet. Actions wait too. If such a member is down, start it or remove it.'
  );
}

/** Why this replica may still need the actions of the call log, although no member delays the switch. undefined if it does not. */
export function unfinishedSwitch(
  callLog: CallLog,
  { features, status }: Pick<RaftNode<unknown>, 'features' | 'status'>,
): string | undefined {
  const waitsForOthers = features.status.waiting.some(
    ({ feature, members }) => feature === changesFeature && members.length > 0,
  );
  const { switchedAt } = callLog.stored.history ?? noHistory;
  const isDone = callLog.hasEnded && !callLog.awaitsSwitch && status.snapshotIndex >= switchedAt;
  if (waitsForOthers || isDone) return undefined;
  const { majority, missing } = tally(callLog, status);
  const isUndecided = callLog.awaitsSwitch && majority === undefined && missing.length > 0;
  if (isUndecided && !missing.includes(status.id)) return waitsFor(status.id, missing);
  return `${status.id} has not finished the upgrade from Quorate 0.1: it compares its state with the others, and takes a snapshot.`;
}

export function stateDiffers(id: NodeId, other: NodeId): RaftError {
  const message =
    `${id} does not serve, because its state differs from that of ${other}. Before Quorate 0.2, each replica ran the ` +
    'actions itself, so a changed action, a clock or randomness could cause this. Nothing was changed. To take the state of ' +
    `${other}: stop ${id}, move its data directory away, and start it again. Repair one replica at a time.`;
  return new RaftError('state-differs', message, { outcome: 'not-applied', retryable: false });
}

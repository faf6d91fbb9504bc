import type { Received } from '../received.js';
import type { MembershipChange } from './memberships.js';

/**
 * The recoveries that the supervisor has made, and the manual ones that a node's reports show. Each
 * leaves one member, `node`, which reports no event for that configuration.
 */
export function recoveriesOf(history: Received): MembershipChange[] {
  const byFolder = new Map<string, MembershipChange>();
  for (const { t, list } of history.processes.all()) {
    if (list.recovery?.step !== 'done' || byFolder.has(list.recovery.keptIn)) continue;
    byFolder.set(list.recovery.keptIn, recoveryAt(t, list.recovery.survivor));
  }
  const local = [...byFolder.values()];
  const manual = history.recoveries
    .all()
    .filter(({ t, after }) => !local.some((one) => one.t > after && one.t <= t))
    .map(({ t, node, run }) => {
      // The page may have connected only after the node's first membership change.
      const entries = history.events.of(node).entries.all();
      const first = entries.find((entry) => entry.kind === 'event' && entry.run === run);
      return recoveryAt(Math.min(t, first?.t ?? t), node);
    });
  return [...local, ...manual];
}

function recoveryAt(t: number, node: string): MembershipChange {
  const members = [{ id: node, role: 'voter' }] as const;
  // The entry's index is not reported.
  return { key: `recovery/${t}`, t, node, index: NaN, members, joint: false, isRecovery: true };
}

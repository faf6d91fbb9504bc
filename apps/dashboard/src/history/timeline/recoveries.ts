import type { Received } from '../received.js';
import type { MembershipChange } from './memberships.js';

/** The recoveries of a local cluster. Each leaves one member, `node`, which reports no event for that configuration. */
export function recoveriesOf(history: Received): MembershipChange[] {
  const byFolder = new Map<string, MembershipChange>();
  for (const { t, list } of history.processes.all()) {
    if (list.recovery?.step !== 'done' || byFolder.has(list.recovery.keptIn)) continue;
    const { survivor: node, keptIn } = list.recovery;
    const members = [{ id: node, role: 'voter' }] as const;
    // The supervisor does not report the entry's index.
    byFolder.set(keptIn, {
      key: `recovery/${t}`,
      t,
      node,
      index: NaN,
      members,
      joint: false,
      isRecovery: true,
    });
  }
  return [...byFolder.values()];
}

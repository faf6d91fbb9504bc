import type { NodeStatus } from '@quorate/contract';
import type { History } from '../../../history/history.js';
import type { NodeHistory } from '../../../history/node-history.js';

/** The status of the leader with the highest term at a time. */
interface LeaderReport {
  readonly t: number;
  readonly leader: NodeStatus;
}

/** Without a frame for this long, a node's lag is unknown, ms. */
const heardWithinMs = 2_000;

/** Each report of a leader in the step that ends at `end`, and the one that holds at its end. */
export function leaderReportsIn(history: History, end: number, step: number): LeaderReport[] {
  const nodes = [...history.nodes.values()];
  const times = nodes
    .flatMap(({ frames }) => frames.between(end - step, end))
    .filter(({ frame }) => frame.status.role === 'leader')
    .map(({ t }) => t);
  return [...times, end].flatMap((t) => {
    const leader = leaderAt(nodes, t);
    return leader ? { t, leader } : [];
  });
}

function leaderAt(nodes: readonly NodeHistory[], t: number): NodeStatus | null {
  let leader: NodeStatus | null = null;
  for (const { frames } of nodes) {
    const timed = frames.at(t);
    if (!timed || t - (timed.until ?? timed.t) > heardWithinMs) continue;
    const { status } = timed.frame;
    if (status.role === 'leader' && status.term > (leader?.term ?? -1)) leader = status;
  }
  return leader;
}

/** The committed entries that a node lacked. If possible, both indexes are from one report of the leader. */
export function lagOf({ id, frames }: NodeHistory, { t, leader }: LeaderReport): number | null {
  if (leader.id === id) return 0;
  const peer = leader.peers.find((one) => one.id === id);
  if (!peer) return null;
  // Until its first answer, a leader does not know what a follower has. A node that is cut off never answers.
  const own = frames.at(t)?.frame.status;
  const has = peer.match > 0 ? peer.match : own?.commitIndex;
  if (has === undefined) return null;
  // A recovery or a restore skips indexes, so an index from before it gives no number of entries.
  const hasSkipped = ![undefined, leader.clusterId].includes(leader.firstClusterId);
  const isFromBefore = peer.match === 0 && (has === 0 || own?.clusterId !== leader.clusterId);
  return hasSkipped && isFromBefore ? null : Math.max(0, leader.commitIndex - has);
}

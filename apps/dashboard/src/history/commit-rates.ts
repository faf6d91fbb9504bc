import type { NodeStatus } from '@quorate/contract';
import type { NodeHistory } from './node-history.js';

/** Entries committed from each of these times to the next one. */
export function committedBetween(
  nodes: readonly NodeHistory[],
  times: readonly number[],
): number[] {
  const furthest = times.map((t) => furthestAt(nodes, t));
  return furthest.slice(1).map((now, at) => {
    const before = furthest[at];
    // Entries committed before the first frame belong to no known second.
    if (!now || !before) return 0;
    // A recovery or a restore makes another cluster, and skips indexes.
    if (now.clusterId !== before.clusterId) return 0;
    return Math.max(0, now.commitIndex - before.commitIndex);
  });
}

/** The status with the highest commit index. */
function furthestAt(nodes: readonly NodeHistory[], t: number): NodeStatus | undefined {
  return nodes.reduce<NodeStatus | undefined>((furthest, { frames }) => {
    const status = frames.at(t)?.frame.status;
    return status && status.commitIndex > (furthest?.commitIndex ?? -1) ? status : furthest;
  }, undefined);
}

import type { NodeHistory } from './node-history.js';

/** Entries committed from each of these times to the next one. */
export function committedBetween(
  nodes: readonly NodeHistory[],
  times: readonly number[],
): number[] {
  const committed = times.map((t) => committedBy(nodes, t));
  return committed.slice(1).map((now, at) => {
    const before = committed[at];
    // Entries committed before the first frame belong to no known second.
    return now === null || before === null || before === undefined ? 0 : Math.max(0, now - before);
  });
}

/** The highest reported commit index; null if there is none. */
function committedBy(nodes: readonly NodeHistory[], t: number): number | null {
  return nodes.reduce<number | null>((highest, { frames }) => {
    const commit = frames.at(t)?.frame.status.commitIndex;
    return commit === undefined ? highest : Math.max(highest ?? 0, commit);
  }, null);
}

/** Consecutive entries of one term: first and last index, and the term. */
export type Run = readonly [from: number, to: number, term: number];

/**
 * The log after a write, which replaces existing entries from its first index on (paper §5.3). Terms never decrease in a
 * log, so missing entries between two of the same term also have that term.
 */
export function afterWrite(runs: readonly Run[], written: readonly Run[]): readonly Run[] {
  const first = written[0];
  if (!first) return runs;
  const kept = truncateAfter(runs, first[0] - 1);
  const last = kept.at(-1);
  if (last?.[2] !== first[2]) return [...kept, ...written];
  return [...kept.slice(0, -1), [last[0], first[1], last[2]], ...written.slice(1)];
}

/** The log up to and including an index. */
export function truncateAfter(runs: readonly Run[], index: number): readonly Run[] {
  const last = runs.at(-1);
  if (!last || last[1] <= index) return runs;
  return runs
    .filter(([from]) => from <= index)
    .map((run) => (run[1] <= index ? run : [run[0], index, run[2]]));
}

/** The run that contains an index; null if unknown. */
export function runAt(runs: readonly Run[], index: number): Run | null {
  // Search from the end, because most lookups are near it.
  for (let at = runs.length - 1; at >= 0; at--) {
    const run = runs[at];
    if (!run || run[1] < index) return null;
    if (run[0] <= index) return run;
  }
  return null;
}

const patterns: readonly (readonly number[])[] = [
  [6, 3],
  [2, 2],
  [8, 3, 2, 3],
  [13, 4],
  [2, 6],
  [6, 2, 2, 2, 2, 2],
];

/** Nodes differ by the dashes of their lines, and the cluster's line has none, because the colours of the page show roles and terms. */
export const dashesOf = (node: string, all: readonly string[]): readonly number[] =>
  patterns[all.indexOf(node) % patterns.length] ?? [];

import type { TokenScope } from '@quorate/contract';

/**
 * The prefix under which the page lists and watches: a node refuses a range that is wider than one prefix of the token.
 * It contains the first of these names that the token may read, or else what the token may write.
 */
export function rootOf(scope: TokenScope | null, names: readonly (string | undefined)[]): string {
  if (scope === null) return '';
  const roots = [...names, ...scope.write, ...scope.read].map((name) =>
    scope.read.find((prefix) => name?.startsWith(prefix)),
  );
  return roots.find((root) => root !== undefined) ?? '';
}

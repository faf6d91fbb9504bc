import type { NodeStatus, TokenCheck } from '@quorate/contract';

type Checks = Pick<NodeStatus, 'id' | 'tokenChecks' | 'isTokensFileInvalid' | 'ignoredTokenLines'>;

/** Sentences on the members that cannot use their tokens file or a line of it, whose tokens differ, or that have none. */
export function tokenAdvice(statuses: readonly Checks[]): string[] {
  const advice = new Set<string>();
  for (const { id } of statuses.filter((status) => status.isTokensFileInvalid)) {
    advice.add(
      `${id} cannot use its tokens file and keeps its former tokens. A withdrawn token may still work, and its next start will fail. Correct the file: the log of ${id} has the reason.`,
    );
  }
  for (const { id, ignoredTokenLines: lines = [] } of statuses) {
    if (lines.length === 0) continue;
    const which =
      lines.length === 1 ? `line ${lines.join()} gives` : `lines ${lines.join(', ')} give`;
    advice.add(
      `In the tokens file of ${id}, ${which} no access. Correct the file: the log of ${id} has the reason.`,
    );
  }
  /** Pairs that a sentence has named, so that the other side does not repeat it. */
  const named = new Set<string>();
  // The member that differs from the most others is probably the one to correct.
  const byDifferences = statuses.toSorted(
    (a, b) => idsWith('different', b).length - idsWith('different', a).length,
  );
  for (const status of byDifferences) {
    const others = idsWith('different', status).filter((id) => !named.has(`${id} ${status.id}`));
    for (const id of others) named.add(`${status.id} ${id}`);
    if (others.length > 0) {
      advice.add(
        `${status.id} has other tokens than ${others.join(', ')}, so a withdrawn token may still work. Copy the right tokens file to all members.`,
      );
    }
    for (const id of idsWith('none', status)) {
      advice.add(
        `${id} has no tokens, so everybody who reaches it can change everything. Restart it with QUORATE_TOKENS_FILE.`,
      );
    }
  }
  return [...advice];
}

function idsWith(result: TokenCheck['tokens'], { tokenChecks = [] }: Checks): string[] {
  return tokenChecks.filter(({ tokens }) => tokens === result).map(({ id }) => id);
}

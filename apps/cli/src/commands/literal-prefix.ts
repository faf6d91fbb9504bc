import { jsonOf } from '@quorate/transfer';
import type { Output } from '../output.js';

/** Call this when a prefix has matched nothing. Keys may contain `*`, so such a prefix is no error. */
export function explainWildcard(output: Pick<Output, 'printError'>, prefix: string): void {
  if (!prefix.includes('*')) return;
  output.printError(
    `quorate: warning: ${jsonOf(prefix)} matches a literal *, because a prefix is not a pattern. Omit the *.\n`,
  );
}

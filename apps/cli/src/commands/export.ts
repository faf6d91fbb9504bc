import { exportLines, jsonOf } from '@quorate/client/transfer';
import type { Context } from '../context.js';
import { keyCount } from '../output/key-count.js';

/** Prints the keys with the prefix as JSON Lines, for `import`. */
export async function exportKeys(context: Context, prefix = ''): Promise<void> {
  let keys = 0;
  for await (const line of exportLines(context.client, prefix)) {
    await context.print(line);
    keys += 1;
    context.progress(`exported ${keyCount(keys)}`);
  }
  if (keys === 0 && prefix !== '') {
    context.printError(`quorate: warning: No key begins with ${jsonOf(prefix)}.\n`);
  }
}

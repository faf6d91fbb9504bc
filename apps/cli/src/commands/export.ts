import type { Context } from '../context.js';
import { jsonOf, keyCount } from '../output/text.js';

/** Prints the keys with the prefix as JSON Lines, for `import`. */
export async function exportKeys(context: Context, prefix = ''): Promise<void> {
  let keys = 0;
  for await (const { key, value, encoding } of context.client.list(prefix)) {
    await context.print(`${jsonOf({ key, value, encoding })}\n`);
    keys += 1;
    context.progress(`exported ${keyCount(keys)}`);
  }
}

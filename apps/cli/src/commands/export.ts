import type { Context } from '../context.js';
import { jsonOf, keyCount } from '../output/text.js';

/** Prints the keys with the prefix as JSON Lines, for `import`. A lease means nothing in another cluster, but its time left does. */
export async function exportKeys(context: Context, prefix = ''): Promise<void> {
  let keys = 0;
  for await (const { key, value, encoding, ttlMs } of context.client.list(prefix)) {
    await context.print(`${jsonOf({ key, value, encoding, ttlMs })}\n`);
    keys += 1;
    context.progress(`exported ${keyCount(keys)}`);
  }
}

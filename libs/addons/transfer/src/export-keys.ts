import type { Client, ReadOptions } from '@quorate/client';
import { jsonOf } from './text.js';

/** The keys with the prefix as JSON Lines, for an import. A lease means nothing in another cluster, but its time left does. */
export async function* exportLines(
  client: Client,
  prefix: string,
  options?: ReadOptions,
): AsyncGenerator<string, void> {
  for await (const { key, value, encoding, ttlMs } of client.list(prefix, options)) {
    yield `${jsonOf({ key, value, encoding, ttlMs })}\n`;
  }
}

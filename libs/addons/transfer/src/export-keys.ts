import type { Client, ReadOptions } from '@quorate/client';
import { jsonOf } from './text.js';

/** Yields the keys with the prefix as JSON Lines, for an import. A lease does not exist in another cluster, so its keys get its remaining time as a TTL. */
export async function* exportLines(
  client: Client,
  prefix: string,
  options?: ReadOptions,
): AsyncGenerator<string, void> {
  for await (const { key, value, encoding, ttlMs } of client.list(prefix, options)) {
    yield `${jsonOf({ key, value, encoding, ttlMs })}\n`;
  }
}

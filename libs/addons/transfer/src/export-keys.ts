import type { Client, Entry, ReadOptions } from '@quorate/client';
import { jsonOf } from './text.js';

/** Yields the keys with the prefix as JSON Lines, for an import. */
export async function* exportLines(
  client: Client,
  prefix: string,
  options?: ReadOptions,
): AsyncGenerator<string, void> {
  for await (const entry of client.list(prefix, options)) yield exportLine(entry);
}

/** One line of an export. A lease does not exist in another cluster, so its keys get its remaining time as a TTL. */
export function exportLine({
  key,
  value,
  encoding,
  ttlMs,
}: Pick<Entry, 'key' | 'value' | 'encoding' | 'ttlMs'>): string {
  return `${jsonOf({ key, value, encoding, ttlMs })}\n`;
}

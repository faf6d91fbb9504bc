import type { Client, Entry } from '@quorate/client';
import { groupsOf } from './groups.js';
import type { CheckedImport } from './import-keys.js';
import { type Item, itemsIn } from './items.js';

/** What an import would do to one key. */
export interface KeyPreview {
  readonly key: string;
  readonly status: 'new' | 'changed' | 'identical';
  /** Only for a changed key. `ttl` means that the import would add, restart or remove a TTL, or detach the key from its lease. */
  readonly changes?: readonly ('value' | 'ttl')[];
}

/** Compares each key of the input with the cluster, and writes nothing. A repeated key is compared once, with its last value. */
export async function* previewImport(
  client: Client,
  { text }: CheckedImport,
): AsyncGenerator<KeyPreview, void> {
  for (const group of groupsOf(lastItemsIn(text), ({ value }) => value.length)) {
    yield* await Promise.all(
      group.map(async (item) => compare(item, await client.getEntry(item.key))),
    );
  }
}

/** Reads the text twice, so that it keeps only the keys in memory, and not their values. */
function* lastItemsIn(text: string): Generator<Item> {
  const lastPositions = new Map<string, number>();
  let position = 0;
  for (const { key } of itemsIn(text)) lastPositions.set(key, position++);
  position = 0;
  for (const item of itemsIn(text)) if (lastPositions.get(item.key) === position++) yield item;
}

function compare({ key, value, ttlMs }: Item, stored: Entry | null): KeyPreview {
  if (stored === null) return { key, status: 'new' };
  const bytes = stored.bytes();
  const changes: ('value' | 'ttl')[] = [];
  if (bytes.length !== value.length || bytes.some((byte, at) => byte !== value[at])) {
    changes.push('value');
  }
  if (ttlMs !== undefined || stored.ttlMs !== undefined) changes.push('ttl');
  return changes.length === 0 ? { key, status: 'identical' } : { key, status: 'changed', changes };
}

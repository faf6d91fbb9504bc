import type { Client } from '../client.js';
import { decodeText } from './decode-text.js';
import { type Item, itemsIn } from './items.js';
import { refuseSnapshot } from './snapshots.js';

/** The input is held as one string, and V8 has none of 512 MiB. */
export const maxImportBytes = 500 * 2 ** 20;
const maxGroupKeys = 1000;
const maxGroupBytes = 4 * 2 ** 20;

export interface CheckedImport {
  readonly text: string;
  /** The number of its keys. */
  readonly total: number;
  /** What the import will lack. */
  readonly warnings: readonly string[];
}

/** Reads a whole input, so that a bad line is found before anything is written. @throws BadLine */
export function checkImport(bytes: Uint8Array): CheckedImport {
  refuseSnapshot(bytes);
  const text = decodeText(bytes);
  const warnings = new Set<string>();
  const items = itemsIn(text, warnings);
  let total = 0;
  while (!items.next().done) total += 1;
  if (total === 0) warnings.add('The input has no keys. Has its export failed?');
  return { text, total, warnings: [...warnings] };
}

/** Writes the keys in groups. After each, yields the number written so far and the errors. Leave the loop to stop. */
export async function* writeImport(
  client: Client,
  { text }: CheckedImport,
): AsyncGenerator<{ readonly imported: number; readonly errors: readonly unknown[] }, void> {
  let imported = 0;
  for (const group of groupsOf(itemsIn(text))) {
    const results = await Promise.allSettled(
      [...group.values()].map(({ key, value, ttlMs }) => client.set(key, value, { ttlMs })),
    );
    const errors = results
      .filter((each) => each.status === 'rejected')
      .map((each): unknown => each.reason);
    imported += group.size - errors.length;
    yield { imported, errors };
  }
}

/** The items to write at the same time. A repeated key begins a new group, so that its last value stays. */
function* groupsOf(items: Iterable<Item>): Generator<Map<string, Item>> {
  let group = new Map<string, Item>();
  let bytes = 0;
  for (const item of items) {
    const { key, value } = item;
    if (group.size === maxGroupKeys || bytes >= maxGroupBytes || group.has(key)) {
      yield group;
      group = new Map();
      bytes = 0;
    }
    group.set(key, item);
    bytes += value.length;
  }
  yield group;
}

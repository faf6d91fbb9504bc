import { compareKeys, type KeySearch } from '@quorate/contract';
import { nextTurn } from '../../platform.js';
import type { KeysView, StoredEntry, StoredKey } from '../stored-keys.js';

/** The range of keys that a request selects. */
export interface Range {
  readonly prefix: string;
  /** Only keys after this one; it does not have to exist. */
  readonly after: string | null;
  readonly limit: number;
}

export interface Page {
  readonly items: readonly StoredKey[];
  /** Whether more keys follow. */
  readonly more: boolean;
}

/** Maximum size of a page. Encoding a page blocks all other requests. */
export const MAX_PAGE_BYTES = 1024 * 1024;

/**
 * Returns keys with their values, in order. The page ends before its values exceed `maxBytes`, but has at least
 * one key.
 */
export function listKeys(keys: KeysView, range: Range, maxBytes = MAX_PAGE_BYTES): Page {
  const items: StoredKey[] = [];
  let bytes = 0;
  for (const [key, stored] of keysIn(keys, range)) {
    bytes += stored.value.length;
    if (items.length === range.limit || (items.length > 0 && bytes > maxBytes)) {
      return { items, more: true };
    }
    items.push({ key, ...stored });
  }
  return { items, more: false };
}

/** Yields the keys of a range in order. Ignores its limit. */
export function* keysIn(
  keys: KeysView,
  { prefix, after }: Range,
): Generator<StoredEntry, void, undefined> {
  const start = after !== null && compareKeys(after, prefix) > 0 ? after : prefix;
  for (const pair of keys.entries(start)) {
    if (!pair[0].startsWith(prefix)) return;
    if (pair[0] !== after) yield pair;
  }
}

/** Maximum number of keys that one request searches. */
const MAX_SCANNED = 10_000;

/** Finds keys that contain a text. Stops after `maxScanned` keys, so a page can be empty although `next` is set. */
export function searchKeys(
  keys: KeysView,
  range: Range,
  text: string,
  maxScanned = MAX_SCANNED,
): KeySearch {
  const items: KeySearch['items'] = [];
  let scanned = 0;
  let last: string | null = null;
  for (const [key, { value, index }] of keysIn(keys, range)) {
    if (items.length === range.limit || scanned === maxScanned) return { items, next: last };
    scanned++;
    last = key;
    if (key.includes(text)) items.push({ key, bytes: value.length, index });
  }
  return { items, next: null };
}

/** Maximum time for counting without a break, so that other requests are handled in between. */
const SLICE_MS = 5;
/** The clock is only read after this many keys. */
const KEYS_PER_CHECK = 512;

/** Counts the keys with a prefix. `keys` must not change meanwhile, so pass a clone. */
export async function countKeys(keys: KeysView, prefix: string): Promise<number> {
  if (prefix === '') return keys.size;
  let count = 0;
  let end = performance.now() + SLICE_MS;
  for (const key of keys.keys(prefix)) {
    if (!key.startsWith(prefix)) break;
    if (++count % KEYS_PER_CHECK !== 0 || performance.now() < end) continue;
    await nextTurn();
    end = performance.now() + SLICE_MS;
  }
  return count;
}

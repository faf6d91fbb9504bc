import { compareKeys } from '@quorate/contract';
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
 * one.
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

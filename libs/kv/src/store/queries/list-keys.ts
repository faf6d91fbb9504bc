import { compareKeys, type KeySearch } from '@quorate/contract';
import type { KeysView, StoredEntry, StoredKey } from '../stored-keys.js';

/** The range of keys that a request selects. */
export interface Range {
  readonly prefix: string;
  /** Only keys after this one; it does not have to exist. Null or empty means from the start. */
  readonly after: string | null;
  readonly limit: number;
  /** Descending order, in which the keys after `after` are the lower ones. */
  readonly reverse?: boolean;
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
export function* keysIn(keys: KeysView, range: Range): Generator<StoredEntry, void, undefined> {
  const entries = range.reverse ? keys.entriesBelow(endOf(range)) : keys.entries(startOf(range));
  for (const pair of entries) {
    if (!pair[0].startsWith(range.prefix)) return;
    yield pair;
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

/** Ignores the limit of the range. */
export function countKeys(keys: KeysView, range: Range): number {
  return keys.count(startOf(range), endOf(range));
}

/** No key of the range is lower. */
function startOf({ prefix, after, reverse }: Range): string {
  return reverse || after === null || compareKeys(after, prefix) < 0 ? prefix : `${after}\0`;
}

/** All keys of the range are lower. null if the range has no upper bound. */
function endOf({ prefix, after, reverse }: Range): string | null {
  const end = endOfPrefix(prefix);
  if (!reverse || !after) return end;
  return end === null || compareKeys(after, end) < 0 ? after : end;
}

/**
 * The smallest string that is greater than all strings with the prefix: the exclusive end of its range of keys.
 * null if there is no such string.
 */
export function endOfPrefix(prefix: string): string | null {
  const points = Array.from(prefix, (point) => point.codePointAt(0) ?? 0);
  while (points.at(-1) === 0x10ffff) points.pop();
  const last = points.pop();
  if (last === undefined) return null;
  // U+D800 to U+DFFF are surrogates, not characters.
  return String.fromCodePoint(...points, last === 0xd7ff ? 0xe000 : last + 1);
}

import { compareKeys, type KeyTree } from '@quorate/contract';
import type { KeysView, StoredEntry } from '../stored-keys.js';
import { endOfPrefix, type Range } from './list-keys.js';

/**
 * Lists the keys directly under a prefix, and one group for all keys that continue with the same part up to the next
 * delimiter. Skips the other keys of a group, so the size of a group does not matter.
 */
export function listTree(
  keys: KeysView,
  { prefix, after, limit }: Range,
  delimiter: string,
): KeyTree {
  const items: KeyTree['items'] = [];
  let last: string | null = null;
  let pair =
    after !== null && compareKeys(after, prefix) >= 0
      ? next(keys, after, groupOf(after, prefix, delimiter))
      : firstFrom(keys, prefix);
  while (pair?.[0].startsWith(prefix)) {
    if (items.length === limit) return { items, next: last };
    const [key, { value, index }] = pair;
    const group = groupOf(key, prefix, delimiter);
    if (group === null) items.push({ kind: 'key', key, bytes: value.length, index });
    else items.push({ kind: 'group', prefix: group });
    last = group ?? key;
    pair = next(keys, key, group);
  }
  return { items, next: null };
}

/** The prefix of the group that a key belongs to; null for a key directly under `prefix`. */
function groupOf(key: string, prefix: string, delimiter: string): string | null {
  const end = key.indexOf(delimiter, prefix.length);
  return end === -1 ? null : key.slice(0, end + delimiter.length);
}

/** The first key after `key` and, if it belongs to a group, after that group. */
function next(keys: KeysView, key: string, group: string | null) {
  if (group === null) return firstFrom(keys, `${key}\0`);
  const end = endOfPrefix(group);
  return end === null ? undefined : firstFrom(keys, end);
}

function firstFrom(keys: KeysView, key: string): StoredEntry | undefined {
  const [first] = keys.entries(key);
  return first;
}

import { compareKeys } from './key-order.js';

// A folder is a prefix that ends with `/` or `:`.

/** The folder directly under `prefix` that contains a key; null if the key is directly under the prefix. */
export function folderOf(key: string, prefix: string): string | null {
  for (let at = prefix.length; at < key.length; at++) {
    if (key[at] === '/' || key[at] === ':') return key.slice(0, at + 1);
  }
  return null;
}

/** The order of `GET /folders`, for names that are directly under `prefix`. */
export function compareInFolder(a: string, b: string, prefix: string): number {
  const rank = (name: string) => Number(folderOf(name, prefix) === null);
  return rank(a) - rank(b) || compareKeys(a, b);
}

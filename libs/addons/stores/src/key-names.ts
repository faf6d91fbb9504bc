// Other packages pass keys of any length and type, but a key in the cluster is valid Unicode of at most 1024 bytes.

import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex } from '@noble/hashes/utils.js';

/** A character takes at most three bytes, so a name of this length leaves most of a key's 1024 bytes for prefixes. */
const maxNameLength = 128;
const hashMark = '#';

/**
 * Returns the last part of the key in the cluster: the application's key if it fits, and otherwise its hash.
 * Different keys get different names. It is synchronous, unlike `crypto.subtle`, so that a store's
 * calls reach the client in their order.
 * @param key an application may pass a number, or undefined for a missing header
 */
export function storedNameOf(key: unknown): string {
  const isShortText = typeof key === 'string' && key.length <= maxNameLength;
  if (isShortText && !isHash(key) && !/\p{Surrogate}/u.test(key)) return key;
  // UTF-8 would replace half of a surrogate pair, so that two keys had one hash. JSON escapes it first.
  const bytes = new TextEncoder().encode(typeof key === 'bigint' ? `${key}n` : JSON.stringify(key));
  return hashMark + bytesToHex(sha256(bytes));
}

export function isHash(name: string): boolean {
  return name.startsWith(hashMark);
}

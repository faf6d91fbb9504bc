// Other packages know nothing of the limits on keys and TTLs.

/** At three bytes for each character, a name leaves most of a key's 1024 bytes for its prefixes. */
const maxNameLength = 128;
const hashMark = '#';

/**
 * The key itself if it can be part of a key in the cluster, otherwise its hash. Different keys have different names.
 * @param key an application may pass a number, or undefined for a missing header
 */
export async function nameOf(key: unknown): Promise<string> {
  const isShortText = typeof key === 'string' && key.length <= maxNameLength;
  if (isShortText && !isHash(key) && !/\p{Surrogate}/u.test(key)) return key;
  // JSON escapes half of a surrogate pair, which UTF-8 would replace.
  const bytes = new TextEncoder().encode(typeof key === 'bigint' ? `${key}n` : JSON.stringify(key));
  const hash = new Uint8Array(await crypto.subtle.digest('SHA-256', bytes));
  return hashMark + Array.from(hash, (byte) => byte.toString(16).padStart(2, '0')).join('');
}

export function isHash(name: string): boolean {
  return name.startsWith(hashMark);
}

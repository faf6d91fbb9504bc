// Other packages know nothing of the limits on keys and TTLs.

/** The longest TTL of a key: one year. */
export const longestTtlMs = 365 * 24 * 60 * 60 * 1000;

/** At three bytes for each character, a name leaves most of a key's 1024 bytes for its prefixes. */
const maxNameLength = 128;
const hashMark = '#';

/** The closest TTL that a key can have. */
export function ttlOf(ms: number): number {
  return Math.min(Math.max(Math.ceil(ms), 1), longestTtlMs);
}

/** The text itself if it can be part of a key, otherwise its hash. Different texts have different names. */
export async function nameOf(text: string): Promise<string> {
  const isPlain =
    text.length <= maxNameLength && !text.startsWith(hashMark) && !/\p{Surrogate}/u.test(text);
  if (isPlain) return text;
  // JSON escapes half of a surrogate pair, which UTF-8 would replace.
  const bytes = new TextEncoder().encode(JSON.stringify(text));
  const hash = new Uint8Array(await crypto.subtle.digest('SHA-256', bytes));
  return hashMark + Array.from(hash, (byte) => byte.toString(16).padStart(2, '0')).join('');
}

import { getBOMEncoding } from '@exodus/bytes/encoding-lite.js';

/**
 * Decodes a file in UTF-8, or in UTF-16 with a byte order mark, as PowerShell writes it. The mark is left out.
 * @param options with `fatal`, invalid bytes throw a TypeError instead of becoming U+FFFD
 */
export function decodeText(bytes: Uint8Array, options?: { readonly fatal: boolean }): string {
  return new TextDecoder(getBOMEncoding(bytes) ?? 'utf-8', options).decode(bytes);
}

/**
 * The offset of the quote that closes the JSON string at `start`, or the text's length if none does.
 * A search is many times faster than a loop over the characters of a large value.
 */
export function closingQuote(text: string, start: number): number {
  for (let at = text.indexOf('"', start + 1); at !== -1; at = text.indexOf('"', at + 1)) {
    let backslashes = 0;
    while (text[at - 1 - backslashes] === '\\') backslashes++;
    if (backslashes % 2 === 0) return at;
  }
  return text.length;
}

import { getBOMEncoding } from '@exodus/bytes/encoding-lite.js';

/**
 * Decodes a file in UTF-8, or in UTF-16 with a byte order mark, as PowerShell writes it. The mark is left out.
 * @param options with `fatal`, invalid bytes throw a TypeError instead of becoming U+FFFD
 */
export function decodeText(bytes: Uint8Array, options?: { readonly fatal: boolean }): string {
  return new TextDecoder(getBOMEncoding(bytes) ?? 'utf-8', options).decode(bytes);
}

/** A piece of a JSON string. The limit of its escapes bounds the stack of the search. */
const stringPiece = /[^"\\]*(?:\\.[^"\\]*){0,1000}/sy;

/**
 * The offset of the quote that closes the JSON string at `start`, or the text's length if none does.
 * A regular expression is faster than a loop over the characters of a large value.
 */
export function closingQuote(text: string, start: number): number {
  stringPiece.lastIndex = start + 1;
  do stringPiece.test(text);
  while (text[stringPiece.lastIndex] === '\\' && stringPiece.lastIndex + 1 < text.length);
  return text[stringPiece.lastIndex] === '"' ? stringPiece.lastIndex : text.length;
}

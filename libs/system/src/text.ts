import { getBOMEncoding } from '@exodus/bytes/encoding-lite.js';

/**
 * Decodes a file in UTF-8, or in UTF-16 with a byte order mark, as PowerShell writes it. The mark is left out.
 * @param options with `fatal`, invalid bytes throw a TypeError instead of becoming U+FFFD
 */
export function decodeText(bytes: Uint8Array, options?: { readonly fatal: boolean }): string {
  return new TextDecoder(getBOMEncoding(bytes) ?? 'utf-8', options).decode(bytes);
}

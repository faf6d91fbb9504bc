import { isAscii, isUtf8 } from '../platform.js';

/** A value in the store. In both types, `length` is the number of bytes. */
export type StoredBytes = string | Uint8Array;

/** Longer values are byte arrays, which are outside of V8's limited heap. */
const MAX_TEXT_BYTES = 512;

/**
 * Copies a value that is kept or passed on. A short ASCII value becomes a string: it needs less memory and time than a byte
 * array, and can be sent without a conversion.
 */
export function toStored(bytes: Uint8Array): StoredBytes {
  return bytes.length <= MAX_TEXT_BYTES && isAscii(bytes)
    ? asBuffer(bytes).toString('latin1')
    : new Uint8Array(bytes);
}

export function bytesOf(stored: StoredBytes): Buffer {
  return typeof stored === 'string' ? Buffer.from(stored, 'latin1') : asBuffer(stored);
}

export function encodingOf(stored: StoredBytes): 'utf8' | 'base64' {
  return typeof stored === 'string' || isUtf8(stored) ? 'utf8' : 'base64';
}

/** Text as it is, and other bytes in base64. */
export function toJson(stored: StoredBytes): { value: string; encoding: 'utf8' | 'base64' } {
  if (typeof stored === 'string') return { value: stored, encoding: 'utf8' };
  const encoding = encodingOf(stored);
  return { value: asBuffer(stored).toString(encoding), encoding };
}

/** Writes the bytes of a value to `buffer` at `offset`. */
export function writeStored(buffer: Buffer, offset: number, stored: StoredBytes): void {
  if (typeof stored === 'string') buffer.write(stored, offset, 'latin1');
  else buffer.set(stored, offset);
}

function asBuffer(bytes: Uint8Array): Buffer {
  return Buffer.isBuffer(bytes) ? bytes : Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length);
}

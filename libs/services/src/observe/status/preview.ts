/** Number of bytes from which the preview is made. */
const MAX_BYTES = 240;

/** Returns the beginning of a text value, and null for a value that is not text. */
export function preview(value: Uint8Array): string | null {
  const utf8 = new TextDecoder('utf-8', { fatal: true, ignoreBOM: true });
  try {
    // `stream` leaves out a character that MAX_BYTES has cut, instead of failing.
    return utf8.decode(value.subarray(0, MAX_BYTES), { stream: value.length > MAX_BYTES });
  } catch {
    return null;
  }
}

import { badRequest } from '@quorate/http';

// Limits for JSON, because JSON.parse blocks all other requests, for seconds if there are millions of values.
const MAX_DEPTH = 16;
const DEFAULT_MAX_VALUES = 1000;

const QUOTE = 0x22;
const COMMA = 0x2c;
const BACKSLASH = 0x5c;
const OPEN_LIST = 0x5b;
const OPEN_OBJECT = 0x7b;
const CLOSE_LIST = 0x5d;
const CLOSE_OBJECT = 0x7d;

/** @throws HttpError 400 for invalid JSON, and for JSON that exceeds the limits, which is not parsed */
export function parseJson(bytes: Uint8Array, maxValues = DEFAULT_MAX_VALUES): unknown {
  checkComplexity(bytes, maxValues);
  const text = decodeUtf8(bytes);
  try {
    return JSON.parse(text);
  } catch {
    throw badRequest('The body is not valid JSON.');
  }
}

/** Counts values and levels without parsing them. This is fast, even for the largest body. */
function checkComplexity(bytes: Uint8Array, maxValues: number): void {
  let depth = 0;
  let parts = 0;
  let isText = false;
  for (let i = 0; i < bytes.length; i++) {
    const byte = bytes[i];
    if (isText) {
      if (byte === BACKSLASH) i++;
      else if (byte === QUOTE) isText = false;
    } else if (byte === QUOTE) isText = true;
    else if (byte === COMMA) parts++;
    else if (byte === OPEN_LIST || byte === OPEN_OBJECT) depth++;
    else if (byte === CLOSE_LIST || byte === CLOSE_OBJECT) depth--;
    if (parts >= maxValues || depth > MAX_DEPTH) {
      throw badRequest(
        `The JSON is too complex: at most ${maxValues} values, nested up to ${MAX_DEPTH} levels deep.`,
      );
    }
  }
}

export function decodeUtf8(bytes: Uint8Array): string {
  try {
    return new TextDecoder('utf-8', { fatal: true }).decode(bytes);
  } catch {
    throw badRequest('The body is not valid UTF-8.');
  }
}

import { type Lifetime, maxKeyBytes, maxValueBytes } from '@quorate/contract';
import { badRequest, errorBody, HttpError } from '@quorate/http';

// Each check throws an HttpError, 400 or 413.

export function checkKey(key: string, what = 'key'): void {
  if (key === '') throw badRequest(`The ${what} is empty. It must have at least one character.`);
  checkLength(what, key);
}

export function checkLockName(name: string): void {
  checkKey(wellFormed('name of the lock', name), 'name of the lock');
}

export function checkLength(what: string, key: string): void {
  const bytes = Buffer.byteLength(key);
  if (bytes > maxKeyBytes) {
    throw tooLarge(`The ${what} has ${bytes} bytes of UTF-8; the limit is ${maxKeyBytes}.`);
  }
}

export function checkValue({ length }: Uint8Array, maxBytes = maxValueBytes): void {
  if (length > maxBytes) throw tooLarge(`The value has ${length} bytes; the limit is ${maxBytes}.`);
}

export function checkLifetime({ ttlMs, lease }: Lifetime): void {
  if (ttlMs !== undefined && lease !== undefined) {
    throw badRequest('ttlMs and lease cannot be combined. A key on a lease ends with the lease.');
  }
}

/** A `ttlMs` that was lost on its way must not make the key stay for ever. */
export function checkNewLifetime(lifetime: Lifetime): void {
  checkLifetime(lifetime);
  if ((lifetime.ttlMs ?? lifetime.lease) === undefined) {
    throw badRequest(
      'A touch needs ttlMs or lease. To make a key permanent, write it without them.',
    );
  }
}

export interface JsonValue {
  readonly value: string;
  readonly encoding?: 'utf8' | 'base64' | undefined;
}

export function valueOf({ value, encoding }: JsonValue): Uint8Array {
  if (encoding !== 'base64') return Buffer.from(wellFormed('value', value));
  // `Buffer` skips what it cannot read.
  const bytes = Buffer.from(value, 'base64');
  if (bytes.toString('base64') === value) return bytes;
  throw badRequest('The value is not base64 with padding and without line breaks.');
}

/** JSON can hold text that UTF-8 cannot. It would be stored as another text. */
export function wellFormed(what: string, text: string): string {
  if (!text.isWellFormed()) throw badRequest(`The ${what} has half of a surrogate pair.`);
  return text;
}

export function tooLarge(message: string): HttpError {
  return new HttpError(413, errorBody('payload-too-large', message));
}

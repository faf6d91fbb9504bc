import type { KeyStore } from '../../replica/sessions/keyed-results.js';
import { maxKeyBytes } from '../../replica/sessions/session-rules.js';
import { sha256 } from '../../platform.js';
import type { TypedResult } from '../commands.js';

/** The name of a state's idempotency key in the table that all states share with the store. */
export function keyOf(state: string, key: string): string {
  const whole = `\0${state}:${key}`;
  if (Buffer.byteLength(whole) <= maxKeyBytes) return whole;
  return `\0${state}#${sha256(Buffer.from(key)).toString('base64')}`;
}

/** @param nameOf gives the name of a key in the table */
export function keysWithin(
  table: KeyStore<TypedResult>,
  nameOf: (key: string) => string,
): Pick<KeyStore<TypedResult>, 'find' | 'keep'> {
  return {
    find: (key) => table.find(nameOf(key)),
    keep: (key, fingerprint, answer) => table.keep(nameOf(key), fingerprint, answer),
  };
}

import { randomBytes } from 'node:crypto';
import { nextMicrosecond } from '@quorate/client/internals';

export const processName = randomBytes(6).toString('hex');

/** No other call in any process returns the same. Later names sort after earlier names. */
export function uniqueName(): string {
  return nextMicrosecond().toString(36).padStart(11, '0') + processName;
}

import { randomBytes } from 'node:crypto';
import { nextMicrosecond } from '@quorate/client/internals';

export const processName = randomBytes(6).toString('hex');

/** Returns a name that is unique among all processes. Names sort by the time on this process's clock. */
export function uniqueName(): string {
  return nextMicrosecond().toString(36).padStart(11, '0') + processName;
}

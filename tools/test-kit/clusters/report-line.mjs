import { writeSync } from 'node:fs';

/** Prints a line for an `App` of disturbed-apps.ts. It is written before the next step, so that SIGKILL loses none. */
export function report(type, details) {
  let rest = Buffer.from(`${JSON.stringify({ type, ...details })}\n`);
  while (rest.length > 0) {
    try {
      rest = rest.subarray(writeSync(1, rest));
    } catch (error) {
      // The pipe is full until the test reads from it.
      if (error.code !== 'EAGAIN') throw error;
    }
  }
}

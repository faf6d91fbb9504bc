import * as timers from 'node:timers';

/** The fake timers of test runners replace the global functions, and later also those of `node:timers`, but not these. */
export const { setInterval, clearInterval, setTimeout, clearTimeout } = timers;
const { setImmediate } = timers;

export function pause(ms: number): Promise<void> {
  return new Promise((resolve) => setTimeout(resolve, ms));
}

/** Runs the task after the input that already waits for this process. */
export function soon(task: () => void): void {
  setImmediate(task);
}

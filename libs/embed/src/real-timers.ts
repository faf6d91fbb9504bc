import { performance } from 'node:perf_hooks';
import * as timers from 'node:timers';
import { pause as pauseFor, waitAtMost as waitFor } from '@quorate/client/internals';

/** The fake timers of test runners replace the global functions, and later also those of `node:timers`, but not these. */
export const { setInterval, clearInterval } = timers;
const { setImmediate } = timers;

export const now = performance.now.bind(performance);

export function pause(ms: number): Promise<void> {
  return pauseFor(ms, { realTime: true });
}

/** Resolves when the work or the time has ended. The work continues. */
export function waitAtMost(ms: number, work: Promise<unknown>): Promise<void> {
  return waitFor(ms, work, { realTime: true });
}

/** Runs the task after the input that already waits for this process. */
export function soon(task: () => void): void {
  setImmediate(task);
}

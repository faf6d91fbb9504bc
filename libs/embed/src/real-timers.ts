import { performance } from 'node:perf_hooks';
import * as timers from 'node:timers';

/** The fake timers of test runners replace the global functions, and later also those of `node:timers`, but not these. */
export const { setInterval, clearInterval } = timers;
const { setImmediate, setTimeout, clearTimeout } = timers;

export const now = performance.now.bind(performance);

const maxDelayMs = 2 ** 31 - 1;

export function pause(ms: number): Promise<void> {
  return new Promise((resolve) => setTimeout(resolve, ms));
}

/** Resolves when the work or the time has ended. The work continues. */
export async function waitAtMost(ms: number, work: Promise<unknown>): Promise<void> {
  let timer: NodeJS.Timeout | undefined;
  const delayMs = Math.min(Math.max(ms, 0), maxDelayMs);
  const timeUp = new Promise((resolve) => (timer = setTimeout(resolve, delayMs)));
  await Promise.race([work, timeUp]).finally(() => clearTimeout(timer));
}

/** Runs the task after the input that already waits for this process. */
export function soon(task: () => void): void {
  setImmediate(task);
}

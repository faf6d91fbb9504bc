import { performance } from 'node:perf_hooks';
import * as timers from 'node:timers';

/** The fake timers of an application's tests do not replace these. */
const { setTimeout, clearTimeout } = timers;

const intervalMs = 1000;
/** A deploy script may rename a parent directory or replace a symbolic link, so a path can be missing for this long and return. */
const graceMs = 3000;
/** Short, so that several brief absences do not look like a long one. */
const recheckMs = 100;

/** Runs `check` each second, and reports its results until the returned function is called. `check` must not reject. */
export function poll<T>(check: () => Promise<T>, report: (result: T) => void): () => void {
  let isStopped = false;
  const run = async () => {
    const result = await check();
    if (isStopped) return;
    timer.refresh();
    report(result);
  };
  const timer = setTimeout(() => void run(), intervalMs).unref();
  return () => {
    isStopped = true;
    clearTimeout(timer);
  };
}

/** Returns the result of `check`, but one that shows a missing path only if the path stays missing for the grace period. */
export async function recheckWhileMissing<T>(
  check: () => Promise<T>,
  isMissing: (result: T) => boolean,
): Promise<T> {
  let result = await check();
  const deadline = performance.now() + graceMs;
  while (isMissing(result) && performance.now() < deadline) {
    await new Promise((resolve) => setTimeout(resolve, recheckMs).unref());
    result = await check();
  }
  return result;
}

import * as timers from 'node:timers';

/** The fake timers of an application's tests do not replace these. */
const { setTimeout, clearTimeout } = timers;

const intervalMs = 1000;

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

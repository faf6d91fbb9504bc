// Imported, because a test may replace the global timers.
import { clearTimeout, setTimeout } from 'node:timers';
import { setTimeout as pause } from 'node:timers/promises';

/** The programs that have not ended yet. A timeout shows their output. */
export const running = new Set();

/** A person wants to see a failure soon. In CI it matters more that a busy machine causes none. */
const usualSeconds = Number(process.env.WAIT_SECONDS ?? (process.env.CI ? 100 : 20));

/** @param giveUp returns an error if the condition can no longer change */
export async function until(what, condition, { withinMs = usualSeconds * 1000, giveUp } = {}) {
  const started = performance.now();
  // The margin lets the last attempt finish, because its result or error says more than a timeout.
  const deadline = started + withinMs * 1.1 + 100;
  for (;;) {
    // This comes first, so that the condition gets one more attempt after a program's end.
    const hopeless = giveUp?.();
    let cause;
    try {
      const result = await settledBy(deadline, condition());
      if (result) return result;
    } catch (error) {
      cause = error;
    }
    if (hopeless) throw Object.assign(hopeless, { cause });
    const waitedMs = performance.now() - started;
    if (waitedMs > withinMs) {
      const outputs = [...running].map((program) => program.failure('still runs').message);
      const lines = [`Waited ${withinMs / 1000} s for this: ${what}`, cause?.message, ...outputs];
      throw new Error(lines.filter(Boolean).join('\n'), { cause });
    }
    // The pauses grow, because frequent attempts would take the processor from the programs that a test waits for.
    await pause(Math.min(20 + waitedMs / 8, 250));
  }
}

function settledBy(deadline, result) {
  let timer;
  return new Promise((resolve, reject) => {
    const leftMs = Math.min(Math.max(deadline - performance.now(), 1), 2 ** 31 - 1);
    timer = setTimeout(() => reject(new Error('The condition is still pending.')), leftMs);
    Promise.resolve(result).then(resolve, reject);
  }).finally(() => clearTimeout(timer));
}

export async function eventually(attempt, options) {
  const [result] = await until('an attempt succeeds', async () => [await attempt()], options);
  if (typeof result === 'boolean') throw new TypeError('Use `until` to wait for a boolean.');
  return result;
}

import { setTimeout as pause } from 'node:timers/promises';

/** The programs that have not ended yet. A timeout shows their output. */
export const running = new Set();

/** @param giveUp returns an error if the condition can no longer change */
export async function until(what, condition, { withinMs = 100_000, everyMs = 20, giveUp } = {}) {
  const deadline = performance.now() + withinMs;
  for (;;) {
    // This comes first, so that the condition gets one more attempt after a program's end.
    const hopeless = giveUp?.();
    let cause;
    try {
      const result = await condition();
      if (result) return result;
    } catch (error) {
      cause = error;
    }
    if (hopeless) throw Object.assign(hopeless, { cause });
    if (performance.now() > deadline) {
      const outputs = [...running].map((program) => program.failure('still runs').message);
      const lines = [`Waited ${withinMs / 1000} s for this: ${what}`, cause?.message, ...outputs];
      throw new Error(lines.filter(Boolean).join('\n'), { cause });
    }
    await pause(everyMs);
  }
}

export async function eventually(attempt, options) {
  const [result] = await until('an attempt succeeds', async () => [await attempt()], options);
  if (typeof result === 'boolean') throw new TypeError('Use `until` to wait for a boolean.');
  return result;
}

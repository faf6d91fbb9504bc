import { setTimeout as pause } from 'node:timers/promises';

/** The programs that have not ended yet. A timeout shows their output. */
export const running = new Set();

/** A person wants to see a failure soon. In CI it matters more that a busy machine causes none. */
const usualSeconds = Number(process.env.WAIT_SECONDS ?? (process.env.CI ? 100 : 20));

/** @param giveUp returns an error if the condition can no longer change */
export async function until(what, condition, { withinMs = usualSeconds * 1000, giveUp } = {}) {
  const started = performance.now();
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

export async function eventually(attempt, options) {
  const [result] = await until('an attempt succeeds', async () => [await attempt()], options);
  if (typeof result === 'boolean') throw new TypeError('Use `until` to wait for a boolean.');
  return result;
}

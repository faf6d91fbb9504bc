import { maxTimerMs } from '../clock.js';
import type { Clock } from '../options.js';

/** The limits of a wait, and the errors when they are reached. */
export interface Bound {
  readonly clock: Clock;
  readonly timeoutMs: number;
  readonly signal?: AbortSignal | undefined;
  timedOut(): Error;
  aborted?(reason: unknown): Error;
}

/** Waits for work with a timeout. The work itself cannot be stopped; its later result is ignored. */
export async function bounded<T>(work: Promise<T>, bound: Bound): Promise<T> {
  const { clock, signal } = bound;
  const ends: (() => void)[] = [];
  const limit = new Promise<never>((_resolve, reject) => {
    const delayMs = Math.min(Math.max(0, bound.timeoutMs), maxTimerMs);
    ends.push(clock.setTimer(delayMs, () => reject(bound.timedOut())));
    if (signal === undefined) return;
    const abort = () => reject(bound.aborted?.(signal.reason) ?? bound.timedOut());
    signal.addEventListener('abort', abort, { once: true });
    ends.push(() => signal.removeEventListener('abort', abort));
    if (signal.aborted) abort();
  });
  try {
    return await Promise.race([work, limit]);
  } finally {
    for (const end of ends) end();
  }
}

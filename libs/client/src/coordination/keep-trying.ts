import { hasCode, isPassing } from '../error.js';
import type { CallTerms } from '../routing/call.js';
import { onAbort } from '../routing/on-abort.js';

const firstGapMs = 10;
const maxGapMs = 1000;

/**
 * Repeats a call that the router has given up, until the time has passed. The starts of the calls move apart to about a
 * second. After the signal has aborted, the next call must fail with an error that does not allow another one.
 * @param call gets the time that is left
 */
export async function keepTrying<T>(
  { timeoutMs, signal }: CallTerms,
  call: (terms: CallTerms) => Promise<T>,
  mayRepeat: (error: unknown) => boolean = isPassing,
): Promise<T> {
  const end = performance.now() + timeoutMs;
  let leftMs = timeoutMs;
  let cause: unknown;
  for (let gapMs = firstGapMs; ; gapMs = Math.min(2 * gapMs, maxGapMs)) {
    // The random part keeps many clients from returning at the same moment.
    const nextStart = performance.now() + gapMs * (0.75 + Math.random() / 2);
    try {
      return await call({ timeoutMs: leftMs, signal });
    } catch (error) {
      if (!mayRepeat(error)) throw error;
      // The last call may have had too little time for an answer.
      cause = hasCode(error, 'timeout') ? (cause ?? error) : error;
      if (Math.max(nextStart, performance.now()) >= end) throw cause;
    }
    await pauseUntil(nextStart, signal);
    leftMs = Math.max(Math.ceil(end - performance.now()), 1);
  }
}

export async function pauseUntil(time: number, signal: AbortSignal | undefined): Promise<void> {
  const ms = time - performance.now();
  if (ms <= 0 || signal?.aborted === true) return;
  await new Promise<void>((resolve) => {
    const end = () => {
      clearTimeout(timer);
      stopListening?.();
      resolve();
    };
    const timer = setTimeout(end, ms);
    const stopListening = signal && onAbort(signal, end);
  });
}

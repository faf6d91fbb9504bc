import { onAbort } from './on-abort.js';
import { nodeProcess } from '../runtime.js';

/** The longest delay of a timer. */
export const maxTimeoutMs = 2 ** 31 - 1;

export interface PauseOptions {
  /** Ends the pause early, without an error. */
  readonly signal?: AbortSignal | undefined;
  /** Whether Node.js may exit during the pause. */
  readonly unref?: boolean;
  /** Whether the pause also ends while a user's test has fake timers, which nothing may advance. */
  readonly realTime?: boolean;
}

type Timers = Pick<typeof globalThis, 'setTimeout' | 'clearTimeout'>;

/** Copied when this file loads, because fake timers later replace the functions of `node:timers` too. */
const realTimers = /* @__PURE__ */ copyTimers();

function copyTimers(): Timers {
  const { setTimeout, clearTimeout } = nodeProcess()?.getBuiltinModule?.('timers') ?? globalThis;
  return { setTimeout, clearTimeout };
}

/** Never rejects. Unless the signal has aborted, even a pause of 0 lets the event loop run. */
export function pause(ms: number, options: PauseOptions = {}): Promise<void> {
  const { signal, unref = false, realTime = false } = options;
  if (signal?.aborted === true) return Promise.resolve();
  const { setTimeout, clearTimeout } = realTime ? realTimers : globalThis;
  return new Promise((resolve) => {
    const end = () => {
      clearTimeout(timer);
      stopListening?.();
      resolve();
    };
    const timer = setTimeout(end, Math.min(Math.max(Math.ceil(ms), 0), maxTimeoutMs));
    // In a browser, a timer is a number.
    if (unref && typeof timer === 'object') timer.unref();
    const stopListening = signal && onAbort(signal, end);
  });
}

/** Resolves when the work or the time has ended, and rejects if the work does so in time. The work continues. */
export async function waitAtMost(
  ms: number,
  work: Promise<unknown>,
  options: Omit<PauseOptions, 'signal'> = {},
): Promise<void> {
  const ended = new AbortController();
  try {
    await Promise.race([work, pause(ms, { ...options, signal: ended.signal })]);
  } finally {
    ended.abort();
  }
}

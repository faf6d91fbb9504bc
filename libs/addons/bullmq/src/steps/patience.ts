import { setTimeout } from 'node:timers/promises';
import { type CallOptions, QuorateError } from '@quorate/client';
import { hasCode, isPassing } from '@quorate/client/internals';

/** How long a caller waits for the cluster. */
export interface Patience {
  /** Infinity for a worker, which waits through an outage of any length. */
  readonly timeoutMs: number;
  readonly signal?: AbortSignal;
  /** Hears of each failure after which the caller still waits. */
  readonly report?: (error: unknown) => void;
}

export const retryMs = 100;
const maxAttemptMs = 15_000;
// Fake timers replace the function later. They must not hold a retry back.
const realTimeout = setTimeout;

/** Ends early, without an error, when the signal aborts. */
export async function pause(ms: number, signal?: AbortSignal, ref = true): Promise<void> {
  await realTimeout(ms, null, { signal, ref }).catch(() => null);
}

/** Whether the same call may succeed when the cluster is back. */
export function isOutage(error: unknown): error is QuorateError {
  if (!(error instanceof QuorateError) || isStoreFull(error)) return false;
  return isPassing(error) || error.code === 'session-expired' || error.code === 'session-sequence';
}

export function isStoreFull(error: unknown): error is QuorateError & { code: 'quota-exceeded' } {
  return hasCode(error, 'quota-exceeded');
}

/** @param end on the clock of `performance.now` */
export function attemptUntil(end: number): CallOptions {
  return { timeoutMs: Math.min(Math.max(Math.ceil(end - performance.now()), 1), maxAttemptMs) };
}

/** Repeats a call during an outage. The call must be harmless if it happens twice. */
export async function persist<T>(
  { timeoutMs, signal, report }: Patience,
  call: (options: CallOptions) => Promise<T>,
): Promise<T> {
  const end = performance.now() + timeoutMs;
  for (;;) {
    try {
      return await call({ ...attemptUntil(end), signal });
    } catch (error) {
      signal?.throwIfAborted();
      if (!isOutage(error) || performance.now() + retryMs >= end) throw error;
      report?.(error);
      await pause(retryMs, signal);
    }
  }
}

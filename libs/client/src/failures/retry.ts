import { abortedError, hasCode, QuorateError } from '../error.js';
import { type Terms, withDeadline } from '../time/deadline.js';
import { pause, type PauseOptions } from '../time/pause.js';
import { isOutage } from './failure-kind.js';

export interface Backoff {
  /** The mean time after the first failure. It doubles with each further failure. Default 10. */
  readonly firstMs?: number;
  /** The highest mean time. Default 1000. */
  readonly maxMs?: number;
}

export interface RetryOptions extends Backoff, PauseOptions {
  /** For all calls together. Default Infinity. */
  readonly timeoutMs?: number;
  /** Replaces `firstMs` and `maxMs` according to the duration of the failed call. */
  readonly backoffAfter?: (callMs: number) => Backoff;
  /** Runs once for each failure. Default `isOutage`. */
  readonly mayRepeat?: (error: unknown) => boolean;
  /** Gets each failure after which `retry` waits for another call. */
  readonly onRetry?: ((error: unknown) => void) | undefined;
}

/**
 * How long to wait before the next attempt. The random part keeps many clients from returning at the same moment.
 * @param earlierFailures 0 after the first failure
 */
export function backoffMs(earlierFailures: number, backoff: Backoff = {}): number {
  const { firstMs = 10, maxMs = 1000 } = backoff;
  return Math.min(firstMs * 2 ** earlierFailures, maxMs) * (0.75 + Math.random() / 2);
}

/**
 * Repeats a call until it succeeds, the time has passed, or the signal aborts. The call must be harmless if it happens
 * twice. The backoff counts from the start of each call, so a call that took long is repeated at once.
 *
 * If a call has ended in an outage with the outcome `unknown`, a later `QuorateError` gets that outcome too.
 * @param call gets the signal and the time that is left, and must end by them
 */
export function retry<T>(
  call: (terms: Terms) => Promise<T>,
  options: RetryOptions = {},
): Promise<T> {
  const { timeoutMs = Infinity, signal, mayRepeat = isOutage, onRetry } = options;
  return withDeadline(timeoutMs, async (deadline) => {
    let cause: unknown;
    let isInDoubt = false;
    for (let failures = 0; ; failures++) {
      const startedAt = performance.now();
      try {
        return await call(deadline.terms(signal));
      } catch (error) {
        if (!mayRepeat(error)) throw isInDoubt ? inDoubt(error) : error;
        isInDoubt ||= isOutage(error) && (error as QuorateError).outcome === 'unknown';
        // The last call may have had too little time for an answer.
        cause = hasCode(error, 'timeout') ? (cause ?? error) : error;
      }
      const callMs = performance.now() - startedAt;
      const backoff = options.backoffAfter?.(callMs) ?? options;
      const pauseMs = Math.max(backoffMs(failures, backoff) - callMs, 0);
      if (pauseMs >= deadline.leftMs) throw isInDoubt ? inDoubt(cause) : cause;
      if (signal?.aborted !== true) onRetry?.(cause);
      await pause(pauseMs, options);
      if (signal?.aborted) throw isInDoubt ? inDoubt(abortedError(signal)) : abortedError(signal);
    }
  });
}

function inDoubt(error: unknown): unknown {
  if (!(error instanceof QuorateError) || error.outcome === 'unknown') return error;
  const { code, about, retryable, leader, status, url, index, prefix } = error;
  const message = `The call has ended with '${code}', but one of its attempts may have been applied. Check before you retry.`;
  const details = { about, retryable, leader, status, url, index, prefix, cause: error };
  return new QuorateError(code, message, { ...details, outcome: 'unknown' });
}

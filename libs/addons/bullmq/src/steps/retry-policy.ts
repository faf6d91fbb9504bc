import type { CallOptions, Client, QuorateError } from '@quorate/client';
import { hasCode, isTemporary, ownReplicaOf, retry } from '@quorate/client/internals';

/** Says how long a caller keeps retrying while the cluster is unavailable. */
export interface RetryPolicy {
  /** Infinity for a worker, which waits through an outage of any length. */
  readonly timeoutMs: number;
  readonly signal?: AbortSignal;
  /** Is called with each error that is followed by a retry. */
  readonly onRetry?: (error: unknown) => void;
  /** Wraps each call, and may reject it before it has ended. */
  readonly limit?: (<T>(call: Promise<T>) => Promise<T>) | undefined;
}

/** The backoff does not grow, because workers must renew their locks soon after an outage. */
export const backoff = { firstMs: 100, maxMs: 100 };
const maxAttemptMs = 15_000;

export function isStoreFull(error: unknown): error is QuorateError & { code: 'quota-exceeded' } {
  return hasCode(error, 'quota-exceeded');
}

/**
 * Whether a retry may help. A lack of room is not retried, because the refused step would block other steps that fit.
 * Nor is the removal of an embedded node, because its worker could never close. Behind a proxy, the next call may reach a member.
 */
export function mayRepeat(error: unknown, db: Client): boolean {
  if (hasCode(error, 'removed') && ownReplicaOf(db) !== undefined) return false;
  return isTemporary(error) && !isStoreFull(error);
}

/** The options for one attempt of a caller that has this much time left. */
export function attemptWithin(leftMs: number): CallOptions {
  return { timeoutMs: Math.min(Math.max(Math.ceil(leftMs), 1), maxAttemptMs) };
}

/** Repeats a call during an outage. The call must be harmless if it happens twice. */
export async function callWithRetries<T>(
  db: Client,
  retryPolicy: RetryPolicy,
  call: (db: Client, options: CallOptions) => Promise<T>,
): Promise<T> {
  const options = {
    ...retryPolicy,
    ...backoff,
    mayRepeat: (error: unknown) => mayRepeat(error, db),
    realTime: true,
  };
  try {
    return await retry(
      ({ timeoutMs, signal }) => call(db, { ...attemptWithin(timeoutMs), signal }),
      options,
    );
  } catch (error) {
    // BullMQ must get the signal's own reason, by which it recognises a closed backend.
    retryPolicy.signal?.throwIfAborted();
    throw error;
  }
}

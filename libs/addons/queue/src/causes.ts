import { QuorateError } from '@quorate/client';
import { isErrorCode, isKeptResult, isObject, scopeOf } from '@quorate/client/internals';

// Whether an error is about a job, or about the cluster.

/** The cluster has changed nothing because of what the transaction contains. */
export function isRefusal(error: unknown): boolean {
  if (!(error instanceof QuorateError) || error.outcome !== 'not-applied') return false;
  return !isOutageCode(error.code) && error.code !== 'aborted';
}

/** The codes in anything that a handler has thrown. An application often wraps an error. */
export function codesOf(error: unknown): string[] {
  return [error, isObject(error) ? error.cause : null].flatMap((each) =>
    isObject(each) && typeof each.code === 'string' ? [each.code] : [],
  );
}

/** Whether an outage or a node that stops can give this code to any call. */
export function isOutageCode(code: string): boolean {
  if (!isErrorCode(code) || isKeptResult(code) || code === 'older-member') return false;
  if (['closed', 'session-expired', 'session-sequence'].includes(code)) return true;
  return scopeOf({ code, status: null, retryable: false }) !== 'call';
}

import { isError, QuorateError } from '../error.js';

/**
 * Why a call has failed. Whether it may have been applied is another question, which the error's `outcome` answers.
 * - `outage`: a node, the connection or the cluster cannot serve calls at present. The same call may succeed soon.
 * - `refused-for-now`: the cluster works, but refuses this call until it has room, or until its members are upgraded.
 * - `too-large`: a node or a proxy refuses the size of the request or of its answer. Its parts may succeed.
 * - `refused`: the call is refused for any other reason of its own.
 * - `ended`: the caller has aborted the call, or has closed the client.
 * - `unexpected`: a mistake in a program. Anything that is not a `QuorateError` has this kind.
 */
export type FailureKind =
  | 'outage'
  | 'refused-for-now'
  | 'too-large'
  | 'refused'
  | 'ended'
  | 'unexpected';

/** The codes whose kind does not follow from what the error is about. */
const kindsByCode = new Map<string, FailureKind>([
  // The next call gets a new session.
  ['session-expired', 'outage'],
  ['session-sequence', 'outage'],
  ['payload-too-large', 'too-large'],
  ['aborted', 'ended'],
  ['closed', 'ended'],
  ['unexpected', 'unexpected'],
]);

/** The cluster refuses a call with these until it has room, or until its members are upgraded. */
const refusedForNow = new Set(['quota-exceeded', 'limit-reached', 'older-member']);

/** A node or a proxy refuses a request with these statuses because of its size, so it would refuse it again. */
export function isSizeStatus(status: number | null): boolean {
  return status === 413 || status === 414 || status === 431;
}

/** A proxy responds with these statuses if it got no response from the node that it chose. */
export function isGatewayStatus(status: number | null): boolean {
  return status === 502 || status === 503 || status === 504;
}

export function kindOf(error: unknown): FailureKind {
  if (!(error instanceof QuorateError)) return 'unexpected';
  const kind = kindsByCode.get(error.code);
  if (kind !== undefined) return kind;
  if (error.about !== 'call') return refusedForNow.has(error.code) ? 'refused-for-now' : 'outage';
  return isSizeStatus(error.status) ? 'too-large' : 'refused';
}

export function isOutage(error: unknown): boolean {
  return kindOf(error) === 'outage';
}

/**
 * Whether an application's callback has failed because of an outage. It may have wrapped the error, or have called a typed state,
 * whose `RaftError` has the same codes.
 */
export function isCausedByOutage(thrown: unknown): boolean {
  const seen = new Set<Error>();
  for (let error = thrown; isError(error) && !seen.has(error); error = error.cause) {
    seen.add(error);
    const isOfRaft = error.name === 'RaftError';
    const { code } = error as QuorateError;
    if (isOutage(isOfRaft ? new QuorateError(code, error.message) : error)) return true;
  }
  return false;
}

/** Whether the call was refused for what it contains, and none of its attempts has changed anything. */
export function isRefusal(error: unknown): boolean {
  const kind = kindOf(error);
  const isRefused = kind === 'refused' || kind === 'refused-for-now' || kind === 'too-large';
  return isRefused && (error as QuorateError).outcome === 'not-applied';
}

/** Whether waiting may help, however long it takes. A watch, a lease and a campaign continue after such an error. */
export function isTemporary(error: unknown): boolean {
  const kind = kindOf(error);
  return kind === 'outage' || kind === 'refused-for-now';
}

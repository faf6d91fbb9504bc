import {
  type ErrorBody,
  type ErrorCode,
  type ErrorScope,
  type Leader,
  scopeOf,
} from '@quorate/contract';

type Details = Partial<
  Pick<
    QuorateError,
    'about' | 'outcome' | 'retryable' | 'leader' | 'status' | 'url' | 'index' | 'prefix' | 'cause'
  >
>;

/** The error of every failed call. */
export class QuorateError extends Error {
  override readonly name = 'QuorateError';
  /**
   * What the error is about. `call`: the request itself. `node`: one node, so another node may serve the request. `moment`: the
   * present state of the cluster, so a later attempt may succeed. Only `call` errors end a watch, a lease or a campaign.
   */
  readonly about: ErrorScope;
  /** `not-applied`: the call has changed nothing, and never will. `unknown`: it may have, or still may. */
  readonly outcome: ErrorBody['outcome'];
  /** Whether the same call may succeed later. */
  readonly retryable: boolean;
  readonly leader: Leader | null;
  /** The HTTP status; null if there was no response. */
  readonly status: number | null;
  /** The node of the last attempt; null if there was none. */
  readonly url: string | null;
  /** For `condition-failed`: the index of the entry that last wrote the key; null if there is no such key. */
  readonly index: number | null | undefined;
  /** For `quota-exceeded`: the limited prefix that is full, with the client's own prefix. undefined if the store is full. */
  readonly prefix: string | undefined;

  /** @param code one of docs/reference/errors.md, or a code of a newer node */
  constructor(
    readonly code: string,
    message: string,
    details: Details = {},
  ) {
    super(message, details.cause === undefined ? {} : { cause: details.cause });
    this.outcome = details.outcome ?? 'not-applied';
    this.retryable = details.retryable ?? false;
    this.leader = details.leader ?? null;
    this.status = details.status ?? null;
    this.url = details.url ?? null;
    this.index = details.index;
    this.prefix = details.prefix;
    this.about = details.about ?? scopeOf(this);
  }
}

/** @throws QuorateError `invalid-argument` */
export function must(isValid: boolean, message: string): asserts isValid {
  if (!isValid) throw new QuorateError('invalid-argument', message);
}

export function closedError(): QuorateError {
  return new QuorateError('closed', 'The client is closed. Connect again.');
}

export function abortedError(signal: AbortSignal): QuorateError {
  return new QuorateError('aborted', 'The call was aborted.', { cause: signal.reason });
}

/** The client in the process has only the routes of its methods, and only its own node. */
export function needsServer(what: string, leader: Leader | null = null): QuorateError {
  const message = `${what} needs HTTP, which the client in the process does not have. Use connect with the URL of a node.`;
  return new QuorateError('needs-server', message, { leader });
}

/** Anything else than a `QuorateError` is a mistake in a program, such as a `fetch` or a schema that throws. */
export function asQuorateError(cause: unknown, url: string | null): QuorateError {
  if (cause instanceof QuorateError) return cause;
  const what = isError(cause) ? `${cause.name}: ${cause.message}` : 'see its cause';
  const message = `The call has failed unexpectedly (${what}).`;
  return new QuorateError('unexpected', message, { outcome: 'unknown', url, cause });
}

/** Avoids `instanceof`, because Jest runs programs in a context where the errors of Node.js are not instances of `Error`. */
export function isError(value: unknown): value is Error {
  const { name, message } = (value ?? {}) as Partial<Error>;
  return typeof name === 'string' && typeof message === 'string';
}

export function hasCode(error: unknown, code: ErrorCode): boolean {
  return error instanceof QuorateError && error.code === code;
}

export function isWholeNumber(value: number, min: number, max = 2 ** 46): boolean {
  return Number.isInteger(value) && value >= min && value <= max;
}

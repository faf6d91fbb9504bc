/**
 * What an error is about. Only `call` errors end a watch, a lease or a campaign.
 * - `call`: the request itself, so each node gives the same response.
 * - `node`: the node or the connection to it, so another node may serve the request.
 * - `moment`: the present state of the cluster, which can change.
 */
export type ErrorScope = 'call' | 'node' | 'moment';

interface ErrorKind {
  readonly about: ErrorScope;
  /** Absent for a code that no HTTP response has: the client's own, or one that ends a stream. */
  readonly status?: number;
  /** The store itself refuses a write with it, so a session keeps it as the result of that write. */
  readonly isKept?: true;
}

/** Every error code of the nodes, the supervisor and the client. docs/reference/errors.md explains each. */
export const errorKinds = {
  'bad-request': { about: 'call', status: 400 },
  'invalid-argument': { about: 'call', status: 400 },
  unauthorized: { about: 'call', status: 401 },
  'needs-writer': { about: 'call', status: 403 },
  'needs-operator': { about: 'call', status: 403 },
  'outside-limits': { about: 'call', status: 403 },
  'not-found': { about: 'call', status: 404 },
  'method-not-allowed': { about: 'call', status: 405 },
  'payload-too-large': { about: 'call', status: 413 },
  'unsupported-media-type': { about: 'call', status: 415 },
  'header-too-large': { about: 'call', status: 431 },
  'key-not-found': { about: 'call', status: 404 },
  'not-modified': { about: 'call', status: 304 },
  'condition-failed': { about: 'call', status: 412, isKept: true },
  'not-a-number': { about: 'call', status: 409, isKept: true },
  'read-too-large': { about: 'call', status: 413, isKept: true },
  'key-reused': { about: 'call', status: 422 },
  'command-failed': { about: 'call', status: 422 },
  'session-expired': { about: 'call', status: 409 },
  'session-sequence': { about: 'call', status: 409 },
  'lease-not-found': { about: 'call', status: 404, isKept: true },
  'lock-held': { about: 'call', status: 409 },
  'lock-waiting': { about: 'call', status: 409 },
  'lock-not-held': { about: 'call', status: 404 },
  'lock-lost': { about: 'call', status: 409, isKept: true },
  'request-ended': { about: 'call', status: 409 },
  'state-not-found': { about: 'call', status: 404 },
  'unknown-member': { about: 'call', status: 404 },
  'address-in-use': { about: 'call', status: 409 },
  'already-bootstrapped': { about: 'call', status: 409 },
  'cluster-mismatch': { about: 'call', status: 409 },
  'peer-mismatch': { about: 'call', status: 409 },
  'peer-unreachable': { about: 'call', status: 422 },
  'configuration-changed': { about: 'call', status: 409 },
  'last-voter': { about: 'call', status: 409 },
  'not-a-voter': { about: 'call', status: 409 },
  'transfer-failed': { about: 'call', status: 409 },
  'snapshot-not-found': { about: 'call', status: 404 },
  'chaos-off': { about: 'call', status: 404 },
  'fault-not-found': { about: 'call', status: 404 },
  conflict: { about: 'call', status: 409 },
  'simulator-run': { about: 'call', status: 409 },
  aborted: { about: 'call', status: 503 },
  'not-text': { about: 'call' },
  'not-json': { about: 'call' },
  closed: { about: 'call' },
  'needs-server': { about: 'call' },
  unexpected: { about: 'call' },

  unreachable: { about: 'node', status: 502 },
  tls: { about: 'node' },
  'not-a-node': { about: 'node' },
  'cached-answer': { about: 'node' },
  incomplete: { about: 'node' },
  forbidden: { about: 'node', status: 403 },
  'not-leader': { about: 'node', status: 421 },
  'wrong-cluster': { about: 'node', status: 421 },
  'not-ready': { about: 'node', status: 503 },
  'not-bootstrapped': { about: 'node', status: 503 },
  removed: { about: 'node', status: 503 },
  stopped: { about: 'node', status: 503 },
  stale: { about: 'node', status: 503 },
  'storage-fault': { about: 'node', status: 503 },
  'older-program': { about: 'node', status: 503 },
  'migration-failed': { about: 'node', status: 500 },
  'state-differs': { about: 'node', status: 503 },
  'history-missing': { about: 'node' },
  internal: { about: 'node', status: 500 },
  'shutting-down': { about: 'node', status: 503 },
  'node-exited': { about: 'node', status: 502 },
  'node-timeout': { about: 'node', status: 504 },
  'port-in-use': { about: 'node', status: 500 },
  'data-directory': { about: 'node', status: 500 },

  'no-leader': { about: 'moment', status: 503 },
  'leadership-lost': { about: 'moment', status: 503 },
  'transfer-in-progress': { about: 'moment', status: 503 },
  'change-in-progress': { about: 'moment', status: 409 },
  'older-member': { about: 'moment', status: 503 },
  contended: { about: 'moment', status: 503 },
  overloaded: { about: 'moment', status: 429 },
  'quota-exceeded': { about: 'moment', status: 507, isKept: true },
  'limit-reached': { about: 'moment', status: 409, isKept: true },
  'answer-too-large': { about: 'moment', status: 413 },
  'request-timeout': { about: 'moment', status: 408 },
  deadline: { about: 'moment', status: 504 },
  timeout: { about: 'moment' },
  'too-slow': { about: 'moment' },
  'lease-lost': { about: 'moment' },
} as const satisfies Record<string, ErrorKind>;

/** The codes of this version. A response may have another one, because its node may be newer. */
export type ErrorCode = keyof typeof errorKinds;

export function isErrorCode(code: string): code is ErrorCode {
  return Object.hasOwn(errorKinds, code);
}

/** What an error is about. For a code of a newer node, the status decides. */
export function scopeOf(error: {
  readonly code: string;
  readonly status: number | null;
  readonly retryable: boolean;
}): ErrorScope {
  const { code, status, retryable } = error;
  if (isErrorCode(code)) return errorKinds[code].about;
  // The error that ends a stream has no status of its own.
  if (status === null || status === 200) return retryable ? 'moment' : 'call';
  if (status === 421) return 'node';
  return status === 408 || status === 429 || status >= 500 ? 'moment' : 'call';
}

/** Whether a session keeps an error with this code as the result of a write. */
export function isKeptResult(code: string): boolean {
  return isErrorCode(code) && 'isKept' in errorKinds[code];
}

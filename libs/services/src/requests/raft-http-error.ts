import { errorKinds, isWithoutStore, type Leader } from '@quorate/contract';
import { errorBody, HttpError } from '@quorate/http';
import { RaftError, StorageError, type LeaderHint } from '@quorate/raft';

/** The HTTP response for an error of a call to the Raft node. */
export function raftHttpError(error: RaftError): HttpError {
  const { code, message, outcome, leader } = error;
  // A client can repeat the request at another node, or here after a restart.
  const retryable = error.retryable || code === 'stopped';
  const body = errorBody(code, message, { outcome, retryable, leader: leaderOf(leader) });
  return new HttpError(errorKinds[code].status, body, { cause: error });
}

/** The HTTP response for an error of this node's disk. A write that has failed may still have reached the disk. */
function storageHttpError(error: StorageError): HttpError {
  const body = errorBody('storage-fault', error.message, { outcome: 'unknown', retryable: true });
  return new HttpError(errorKinds['storage-fault'].status, body, { cause: error });
}

export function leaderOf(hint: LeaderHint | null): Leader | null {
  return hint === null ? null : { id: hint.id, address: hint.address, url: urlOf(hint.attributes) };
}

/** The HTTP response for an error that a request may meet; null for an unexpected error. */
export function knownHttpError(error: unknown): HttpError | null {
  if (error instanceof RaftError) return raftHttpError(error);
  if (error instanceof StorageError) return storageHttpError(error);
  return error instanceof HttpError ? error : null;
}

/**
 * The URL of a member's server. A node with the store publishes it as the attribute `http`. On any
 * other node, that name belongs to the application, so the server uses `quorateUrl`.
 */
export function urlOf(attributes: Readonly<Record<string, string>>): string | null {
  return (isWithoutStore(attributes) ? attributes.quorateUrl : attributes.http) ?? null;
}

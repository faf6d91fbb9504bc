import type { Limits } from '@quorate/contract';
import { errorBody, HttpError } from '@quorate/http';

/** Who sends a request. Tokens with the same name are the same caller. */
export interface Caller {
  readonly name: string;
  /** The name as its leases and sessions have it. undefined if they have none, which only works without limits. */
  readonly owner?: string | undefined;
  /** null if it may use every key. */
  readonly limits: Limits | null;
}

/** @param reason a whole sentence */
export function outsideLimits(reason: string): HttpError {
  return new HttpError(403, errorBody('outside-limits', `${reason} Nothing was changed.`));
}

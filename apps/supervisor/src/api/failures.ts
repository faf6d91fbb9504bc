import { errorKinds, isErrorCode } from '@quorate/contract';
import { errorBody, HttpError, toHttpError } from '@quorate/http';
import { SupervisorError } from '../errors.js';

/** Converts any error to the format that all HTTP errors have. */
export function asHttpError(error: unknown): HttpError {
  if (!(error instanceof SupervisorError)) return toHttpError(error);
  // The other codes are those of the supervisor's start.
  const code = isErrorCode(error.code) ? error.code : 'internal';
  return new HttpError(errorKinds[code].status, errorBody(code, error.message, error.details));
}

import { errorBody, HttpError, toHttpError } from '@quorate/http';
import { SupervisorError, type SupervisorErrorCode } from '../errors.js';

const statusOf: Partial<Record<SupervisorErrorCode, number>> = {
  'invalid-argument': 400,
  'not-found': 404,
  conflict: 409,
  'limit-reached': 409,
  'shutting-down': 503,
  'node-exited': 502,
  'node-timeout': 504,
};

/** Converts any error to the format that all HTTP errors have. */
export function asHttpError(error: unknown): HttpError {
  if (!(error instanceof SupervisorError)) return toHttpError(error);
  const { code, message, details } = error;
  return new HttpError(statusOf[code] ?? 500, errorBody(code, message, details));
}

import { type HttpError, toHttpError } from '@quorate/http';
import { knownHttpError } from '@quorate/services';

export function httpErrorOf(error: unknown): HttpError {
  return knownHttpError(error) ?? toHttpError(error);
}

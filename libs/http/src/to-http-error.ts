import { STATUS_CODES } from 'node:http';
import { errorBody, HttpError } from './http-error.js';

/**
 * Converts any error to an `HttpError`. A 4xx error of the web framework (unknown route, body too large, invalid
 * JSON) keeps its status. Every other error becomes a 500 without details, because its message may contain secrets.
 */
export function toHttpError(error: unknown): HttpError {
  if (error instanceof HttpError) return error;
  const status = statusOf(error);
  if (status !== null && error instanceof Error) {
    const body = { ...errorBody('bad-request', error.message), code: codeOf(status) };
    return new HttpError(status, body, { cause: error });
  }
  const message =
    'The server failed unexpectedly. The change may have been applied: check before you retry. ' +
    'The log of the server has the details.';
  const body = errorBody('internal', message, { outcome: 'unknown' });
  return new HttpError(500, body, { cause: error });
}

/** The 4xx status in an error of Fastify (`statusCode`) or Nest (`status`); null for other errors. */
function statusOf(error: unknown): number | null {
  const { statusCode, status } = (error ?? {}) as { statusCode?: unknown; status?: unknown };
  const found = statusCode ?? status;
  return typeof found === 'number' && found >= 400 && found < 500 ? found : null;
}

/** The error code for a status, made from its standard name: `not-found` for 404. */
function codeOf(status: number): string {
  const name = STATUS_CODES[status] ?? `status ${status}`;
  return name.toLowerCase().replaceAll(/[^a-z0-9]+/g, '-');
}

import type { ErrorBody, ErrorCode } from '@quorate/contract';

type Details = Partial<Pick<ErrorBody, 'outcome' | 'retryable' | 'leader'>>;

/** The body of an error response. By default, nothing was applied and a retry does not help. */
export function errorBody(code: ErrorCode, message: string, details: Details = {}): ErrorBody {
  return { code, message, outcome: 'not-applied', retryable: false, leader: null, ...details };
}

type Headers = Readonly<Record<string, string>>;

/** An error with the HTTP response to send: status, body and headers. */
export class HttpError extends Error {
  readonly status: number;
  readonly body: ErrorBody;
  readonly headers: Headers;

  constructor(
    status: number,
    body: ErrorBody,
    { headers = {}, ...options }: ErrorOptions & { readonly headers?: Headers } = {},
  ) {
    super(body.message, options);
    this.name = 'HttpError';
    this.status = status;
    this.body = body;
    this.headers = headers;
  }
}

/** An error response with status 400. The message names the wrong parameter, key or body. */
export function badRequest(message: string): HttpError {
  return new HttpError(400, errorBody('bad-request', message));
}

import type { ErrorBody, ErrorCode } from '@quorate/contract';

type Details = Partial<Pick<ErrorBody, 'outcome' | 'retryable' | 'leader'>>;

/** Enough for a message that names two keys of the maximum size. */
const MAX_MESSAGE_LENGTH = 4096;

/**
 * The body of an error response. By default, nothing was applied and a retry does not help. The message is cut, because it
 * may quote an input of any size.
 */
export function errorBody(code: ErrorCode, message: string, details: Details = {}): ErrorBody {
  const shown = startOf(message, MAX_MESSAGE_LENGTH);
  return {
    code,
    message: shown,
    outcome: 'not-applied',
    retryable: false,
    leader: null,
    ...details,
  };
}

/** The start of a text, with `…` if there is more. A message that quotes a long input with it keeps its explanation. */
export function startOf(text: string, maxLength = 100): string {
  if (text.length <= maxLength) return text;
  // Not between the halves of a character.
  return `${text.slice(0, maxLength - 1).replace(/\p{Cs}$/u, '')}…`;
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

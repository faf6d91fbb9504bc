import { maxHeaderSize, STATUS_CODES } from 'node:http';
import { badRequest, errorBody, HttpError } from '@quorate/http';

/** The whole answer to a request that is not valid HTTP or did not arrive in time. No controller receives it. */
export function answerToBroken({ code }: NodeJS.ErrnoException): string {
  return rawAnswer(brokenRequest(code));
}

/** The last answer on a connection, as it is written to the socket. */
export function rawAnswer({ status, body }: HttpError): string {
  const json = JSON.stringify(body);
  return (
    `HTTP/1.1 ${status} ${STATUS_CODES[status] ?? ''}\r\nconnection: close\r\n` +
    (status === 429 ? 'retry-after: 1\r\n' : '') +
    `content-type: application/json\r\ncontent-length: ${Buffer.byteLength(json)}\r\n\r\n${json}`
  );
}

function brokenRequest(code: string | undefined): HttpError {
  switch (code) {
    case 'HPE_HEADER_OVERFLOW': {
      const message = `The URL and the headers together are longer than ${maxHeaderSize} bytes. Nothing was changed. Shorten them.`;
      return new HttpError(431, errorBody('header-too-large', message));
    }
    case 'ERR_HTTP_REQUEST_TIMEOUT': {
      const message =
        'The request did not arrive completely in time. Nothing was changed. Send it again.';
      return new HttpError(408, errorBody('request-timeout', message, { retryable: true }));
    }
    case 'HPE_INVALID_URL':
      return badRequest('The URL has a character that must be percent-encoded.');
    default:
      return badRequest('The request is not valid HTTP/1.1.');
  }
}

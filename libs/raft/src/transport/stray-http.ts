// A node has an HTTP port and a peer port, and users mix them up in both directions. The length in
// a handshake's frame has a zero byte, so no handshake begins like an HTTP message.

export const HTTP_REQUEST = 'the other side sent an HTTP request to the peer port';
export const HTTP_SERVER = 'the other side is an HTTP server; use its peer port';

const advice =
  "This is a peer port, which only other nodes use. Nothing was changed. Send HTTP requests to the node's HTTP port.\n";

/** With a status from 500, clients and proxies try another node. */
export const httpRejection = Buffer.from(
  'HTTP/1.1 501 Not Implemented\r\nConnection: close\r\nContent-Type: text/plain\r\n' +
    `Content-Length: ${advice.length}\r\n\r\n${advice}`,
);

export function looksLikeHttpRequest(start: Buffer): boolean {
  return /^[A-Z]{3,7} [/*]/.test(start.toString('latin1', 0, 9));
}

export function looksLikeHttpResponse(start: Buffer): boolean {
  return start.toString('latin1', 0, 5) === 'HTTP/';
}

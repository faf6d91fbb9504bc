import { finished } from 'node:stream';
import type { FastifyReply } from 'fastify';

const probeIntervalMs = 100;

/**
 * Aborts when the client has disconnected, or the response is complete.
 *
 * A client that has gone sends the same FIN as one that has only closed its sending side and still waits. Only a write tells
 * them apart, so such a client gets interim responses, which every HTTP/1.1 client must accept (RFC 9110 §15.2).
 */
export function disconnectSignal({ raw: response }: FastifyReply): AbortSignal {
  const { socket, httpVersion } = response.req;
  const control = new AbortController();
  const timer = setInterval(() => {
    if (socket.readableEnded && httpVersion === '1.1' && !response.headersSent) {
      response.writeContinue();
    }
  }, probeIntervalMs).unref();
  finished(response, () => {
    clearInterval(timer);
    control.abort('the client has disconnected');
  });
  return control.signal;
}

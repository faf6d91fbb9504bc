import { type IncomingMessage, request as requestHttp } from 'node:http';
import { request as requestHttps } from 'node:https';
import type { Writable } from 'node:stream';
import { maxBatchBytes } from '@quorate/contract';
import { errorBody, HttpError } from '@quorate/http';
import { directAgent } from '../../fleet/direct-http.js';
import type { Target } from '../../fleet/fleet.js';
import type { Login } from '../login.js';
import { requestHeaders } from './headers.js';
import { below, proxiedPath } from './paths.js';

/** A node's own 413 may not arrive, because it closes the connection of a far too large body. */
const tooLarge = new HttpError(
  413,
  errorBody(
    'payload-too-large',
    `The body has more than ${maxBatchBytes} bytes, which no route accepts. Nothing was changed.`,
  ),
);

/**
 * Sends an HTTP request to a node, and resolves with the node's response.
 * @throws HttpError if the node does not respond, or the body is too large
 */
export function forwardRequest(
  incoming: IncomingMessage,
  id: string,
  node: Target,
  login: Login,
  client: Writable,
): Promise<IncomingMessage> {
  return new Promise((resolve, reject) => {
    const { method, url = '' } = incoming;
    const target = below(node.url, url.replace(proxiedPath, '$2'));
    const isSecure = target.protocol === 'https:';
    const request = isSecure ? requestHttps : requestHttp;
    const headers = requestHeaders({ ...node, url: target }, incoming.headers, login, client);
    const agent = isSecure || node.kind === 'elsewhere' ? undefined : directAgent;
    const outgoing = request(target, { method, headers, agent }, resolve);
    let wasConnected = false;
    outgoing.once('socket', (socket) => {
      if (outgoing.reusedSocket) wasConnected = true;
      else socket.once(isSecure ? 'secureConnect' : 'connect', () => (wasConnected = true));
    });
    let bytes = 0;
    outgoing.on('error', () => {
      if (bytes <= maxBatchBytes) reject(noResponse(id, wasConnected));
    });
    client.once('close', () => outgoing.destroy());
    // This listener precedes that of `pipe`, so the node never gets the end of a too large body.
    incoming.on('data', (piece: Buffer) => {
      bytes += piece.length;
      if (bytes <= maxBatchBytes) return;
      outgoing.destroy();
      incoming.unpipe(outgoing).resume();
    });
    // The client might lose a response that comes before it has sent its whole body.
    incoming.once('end', () => {
      if (bytes > maxBatchBytes) reject(tooLarge);
    });
    incoming.pipe(outgoing);
  });
}

/** The method does not show whether a request changes something: `GET /set` does. */
function noResponse(id: string, wasConnected: boolean): HttpError {
  const message = wasConnected
    ? `The connection to ${id} ended before its response. A change may have been applied: check before you retry.`
    : `${id} does not respond.`;
  const outcome = wasConnected ? 'unknown' : 'not-applied';
  return new HttpError(502, errorBody('unreachable', message, { outcome, retryable: true }));
}

import type { IncomingMessage } from 'node:http';
import type { Duplex } from 'node:stream';
import { probeHeader } from '@quorate/contract';
import { HttpError, type OriginGuard } from '@quorate/http';
import type { FastifyInstance } from 'fastify';
import type { Nodes, Target } from '../../fleet/fleet.js';
import type { Login } from '../login.js';
import { forwardRequest } from './forward-request.js';
import { forwardSocket } from './forward-socket.js';
import { responseHeaders, responseStatus } from './headers.js';
import { below, proxiedPath } from './paths.js';

interface ProxyInit {
  readonly fleet: Pick<Nodes, 'targetOf'>;
  readonly login: Login;
}

/**
 * Passes requests and WebSockets on to the nodes. A browser needs this if it can reach the
 * supervisor, but not the nodes' ports, as through an SSH tunnel or a reverse proxy.
 *
 * `@fastify/http-proxy` does not fit. It buffers a WebSocket without a limit when the page reads
 * slowly, rejects keys such as `..data` in a path, and keeps a request to a paused node open after
 * the page has given it up.
 */
export async function proxyNodes(
  app: FastifyInstance,
  init: ProxyInit,
  guard: OriginGuard,
): Promise<void> {
  await proxyRequests(app, init);
  proxySockets(app, init, guard);
}

async function proxyRequests(app: FastifyInstance, { fleet, login }: ProxyInit): Promise<void> {
  await app.register((routes, _options, done) => {
    // The node reads the body.
    routes.removeAllContentTypeParsers();
    routes.addContentTypeParser('*', (_request, _body, parsed) => parsed(null));
    routes.setErrorHandler((error, { method, headers }, reply) => {
      const isForbidden = error instanceof HttpError && error.status === 403;
      if (isForbidden || method !== 'HEAD' || headers[probeHeader] === undefined) throw error;
      return reply.code(204).header(probeHeader, 'unreachable').send();
    });
    routes.all<{ Params: { id: string } }>('/nodes/:id/*', async ({ params, raw }, reply) => {
      const node = fleet.targetOf(params.id);
      const response = await forwardRequest(raw, params.id, node, login, reply.raw);
      return reply
        .code(responseStatus(raw, response))
        .headers(responseHeaders(node, response.headers))
        .send(response);
    });
    done();
  });
}

/** An upgrade passes none of Fastify's hooks, so its origin is checked here. */
function proxySockets(app: FastifyInstance, { fleet, login }: ProxyInit, guard: OriginGuard): void {
  const sockets = new Set<Duplex>();
  app.server.on('upgrade', (incoming: IncomingMessage, socket: Duplex, head: Buffer) => {
    // Node.js removes its own error listener before this event.
    socket.on('error', () => socket.destroy());
    // The supervisor's own socket.io serves this path.
    if (incoming.url?.startsWith('/socket.io/')) return;
    const [, id = '', path = ''] = proxiedPath.exec(incoming.url ?? '') ?? [];
    sockets.add(socket);
    socket.once('close', () => sockets.delete(socket));
    if (guard.refusal(incoming, true) !== null) {
      socket.end('HTTP/1.1 403 Forbidden\r\n\r\n');
      return;
    }
    const node = findTarget(fleet, id);
    if (node === null) socket.end('HTTP/1.1 404 Not Found\r\n\r\n');
    else forwardSocket(incoming, socket, head, { ...node, url: below(node.url, path) }, login);
  });
  app.addHook('preClose', (done) => {
    for (const socket of sockets) socket.destroy();
    done();
  });
}

function findTarget(fleet: ProxyInit['fleet'], id: string): Target | null {
  try {
    return fleet.targetOf(decodeURIComponent(id));
  } catch {
    return null;
  }
}

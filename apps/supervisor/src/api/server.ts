import type { SupervisorInfo } from '@quorate/contract';
import {
  type ClientToken,
  errorBody,
  HttpError,
  OpenConnections,
  OriginGuard,
  originIn,
  plainValue,
  WebRequest,
} from '@quorate/http';
import Fastify, { type FastifyInstance } from 'fastify';
import { Server } from 'socket.io';
import { SupervisorError } from '../errors.js';
import { loopback } from '../fleet/ports.js';
import { asHttpError } from './failures.js';
import { isForNode, proxyNodes } from './node-proxy.js';
import type { Nodes } from './nodes.js';
import { type PageDirs, servePages } from './pages.js';
import { Publisher, type PublisherServer } from './publisher.js';
import { routes } from './routes.js';

export interface ApiInit {
  fleet: Nodes;
  info: SupervisorInfo;
  /** The address to listen on. Default: only this machine. */
  host?: string | undefined;
  /** 0 chooses a free port. */
  port: number;
  /** Added to requests for nodes that have none; null if the nodes need no token. */
  token: ClientToken;
  pageDirs: PageDirs;
  /** Called for unexpected errors, which clients see only as status 500. */
  failed: (error: unknown) => void;
}

/** Enough for the open dashboards of one machine. */
const maxConnections = 256;
/** Clients only send short messages. */
const maxBodyBytes = 16 * 1024;
/** Milliseconds for clients to read their answers when the supervisor stops. */
const closeLimitMs = 1000;

/** Serves REST, socket.io and the pages until it is closed. */
export async function serve(init: ApiInit): Promise<FastifyInstance> {
  const app = Fastify({
    http: { IncomingMessage: WebRequest },
    bodyLimit: maxBodyBytes,
    forceCloseConnections: true,
  });
  const guard = new OriginGuard({
    hosts: listIn('QUORATE_ALLOWED_HOSTS'),
    hostsSetting: 'QUORATE_ALLOWED_HOSTS',
    origins: listIn('QUORATE_ALLOWED_ORIGINS').map((item) => originIn(item) ?? item),
  });
  app.server.maxConnections = maxConnections;

  guardRequests(app, guard);
  answerFailures(app, init.failed);
  await proxyNodes(app, init, guard);
  publish(app, guard, init);
  routes(app, init.fleet, init.info);
  await servePages(app, init.pageDirs);

  await app.listen({ port: init.port, host: init.host ?? loopback });
  return app;
}

/** The same lists that the nodes read, for a page behind a reverse proxy. */
function listIn(variable: string): string[] {
  return plainValue(process.env[variable] ?? '')
    .split(/[\s,]+/)
    .filter((item) => item !== '');
}

function guardRequests(app: FastifyInstance, guard: OriginGuard): void {
  app.addHook('onRequest', (request, reply, done) => {
    // The dashboard has buttons that end processes. Another page could frame it and trick the user into a click.
    void reply.headers({
      'content-security-policy': "frame-ancestors 'none'",
      'x-content-type-options': 'nosniff',
    });
    const isRead = request.method === 'GET' || request.method === 'HEAD';
    // Nodes have GET requests that change something.
    const refusal = guard.refusal(request, !isRead || isForNode(request.url));
    if (refusal === null) done();
    else done(new HttpError(403, errorBody('forbidden', refusal)));
  });
}

function answerFailures(app: FastifyInstance, failed: (error: unknown) => void): void {
  app.setErrorHandler((error, _request, reply) => {
    const { status, body } = asHttpError(error);
    if (status === 500) failed(error);
    return reply.code(status).send(body);
  });
  app.setNotFoundHandler((request, reply) => {
    const message = `There is nothing at ${request.method} ${request.url}.`;
    const { status, body } = asHttpError(new SupervisorError('not-found', message));
    return reply.code(status).send(body);
  });
}

function publish(app: FastifyInstance, guard: OriginGuard, { fleet, info }: ApiInit): void {
  const io: PublisherServer = new Server(app.server, {
    transports: ['websocket'],
    serveClient: false,
    // The other ones are for nodes.
    destroyUpgrade: false,
    maxHttpBufferSize: maxBodyBytes,
    // The messages contain the nodes' logs, which no foreign page may read. So check them like changes of state.
    allowRequest: (request, decide) => {
      const refusal = guard.refusal(request, true);
      decide(refusal, refusal === null);
    },
  });
  const publisher = new Publisher(fleet, info, io);
  const connections = new OpenConnections(app.server);
  app.addHook('preClose', async () => {
    // socket.io closes the server and waits for every request, even for one that never arrives completely.
    connections.endAfter(closeLimitMs);
    publisher.close();
    await io.close();
  });
}

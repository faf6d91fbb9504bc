import type { Server } from 'node:http';
import type { Server as HttpsServer } from 'node:https';
import type { Socket } from 'node:net';
import { FastifyAdapter } from '@nestjs/platform-fastify';
import { requestIdHeader, requestIdIn } from '@quorate/contract';
import type { Certificate } from '@quorate/embed/internals';
import { parseQuery, toHttpError, WebRequest, type OriginGuard } from '@quorate/http';
import { NodeBudget } from '@quorate/services';
import type { FastifyHttpOptions, FastifyInstance } from 'fastify';
import { installRawBodies } from './bodies.js';
import { ConnectionLimit, Descriptors } from './connection-limit.js';
import { answerToBroken, Connection } from './connection.js';
import { sendError } from './error-filter.js';
import { installRequestMemory } from './request-memory.js';

declare module 'fastify' {
  interface FastifyInstance {
    connections: ConnectionLimit;
  }
}

export interface TimeLimits {
  /** Until a request must have arrived completely. */
  readonly requestMs: number;
  /** Without a byte in either direction, for example because the client does not read its answer. */
  readonly silenceMs: number;
  /** Between the requests of one connection. Each answer tells it to the client. */
  readonly keepAliveSeconds: number;
}

const TIME_LIMITS: TimeLimits = { requestMs: 30_000, silenceMs: 60_000, keepAliveSeconds: 72 };
const MAX_CHECK_INTERVAL_MS = 5_000;

/**
 * No route has a schema for Fastify. These functions keep Fastify from loading its schema compilers, which is slow.
 */
const withoutSchemas = { buildValidator: refuseSchema, buildSerializer: refuseSchema };

function refuseSchema(): never {
  throw new Error('Routes cannot have a schema for Fastify. Check the request with Zod.');
}

/**
 * Creates the HTTP server, with its limits on time and memory.
 * @param certificate null: the server does not use HTTPS
 */
export function createAdapter(
  origins: OriginGuard,
  certificate: Certificate | null = null,
  {
    budget = new NodeBudget(Infinity),
    ...times
  }: Partial<TimeLimits> & { readonly budget?: NodeBudget } = {},
): FastifyAdapter {
  const limits = { ...TIME_LIMITS, ...times };
  const http = {
    IncomingMessage: WebRequest,
    // Node.js requires that `headersTimeout` is not higher than `requestTimeout`.
    headersTimeout: limits.requestMs,
    connectionsCheckingInterval: Math.min(limits.requestMs, MAX_CHECK_INTERVAL_MS),
  };
  const options: FastifyHttpOptions<Server> = {
    ...(certificate === null ? { http } : { https: { ...http, ...certificate.pem } }),
    keepAliveTimeout: limits.keepAliveSeconds * 1000,
    requestTimeout: limits.requestMs,
    connectionTimeout: limits.silenceMs,
    schemaController: { compilersFactory: withoutSchemas },
    routerOptions: { maxParamLength: 16 * 1024, querystringParser: parseQuery },
    frameworkErrors: (error, _request, reply) => sendError(reply, toHttpError(error)),
    clientErrorHandler: (error: NodeJS.ErrnoException, socket) =>
      Connection.of(socket).endWith(answerToBroken(error)),
  };
  // No part of a node uses middleware.
  const adapter = new FastifyAdapter({ ...options, skipMiddie: true });
  const server = adapter.getInstance();
  // Otherwise Node.js drops the answer to a client that has closed its sending side, as `nc` does.
  Object.assign(server.server, { httpAllowHalfOpen: true });
  // Not before the handshake of TLS, or each health check that only connects would leave a socket open.
  server.server.on('secureConnection', (socket: Socket) => (socket.allowHalfOpen = true));
  certificate?.onRenewal((pem) => (server.server as HttpsServer).setSecureContext(pem));
  // A connection that cannot be accepted, for lack of descriptors or memory, is its client's failure.
  server.server.on('error', () => undefined);
  const connections = new ConnectionLimit(server.server, budget, new Descriptors());
  server.decorate('connections', connections);
  const arrivals = new AcceptFirst(server.server);
  server.addHook('onRequest', (request, reply, done) => {
    connections.screen(reply.raw);
    Connection.of(request.socket).enqueue(reply.raw, budget, () => arrivals.wait(done));
  });
  enableCors(server, origins);
  guardAgainstCaches(server);
  installRequestMemory(server, budget);
  installRawBodies(server);
  return adapter;
}

/** Lets the allowed pages read all answers, and answers their preflights, which never have a token. */
function enableCors(server: FastifyInstance, origins: OriginGuard): void {
  server.addHook('onRequest', (request, reply, done) => {
    void reply.headers(origins.corsHeaders(request));
    const preflight = origins.preflightHeaders(request.method, request);
    if (preflight === null) done();
    else void reply.code(204).headers(preflight).send();
  });
}

/** Tells caches to keep no answer, and lets the client notice a cache that does. */
function guardAgainstCaches(server: FastifyInstance): void {
  server.addHook('onRequest', (request, reply, done) => {
    const id = requestIdIn(request.headers.accept);
    if (id !== undefined) void reply.header(requestIdHeader, id);
    void reply.header('cache-control', 'no-store');
    done();
  });
}

/** Clients that never stop connecting must not hold up the others for longer. */
const MAX_WAIT_MS = 200;

/**
 * Lets requests wait while clients are connecting. Node.js accepts one connection in each turn of its event loop, and a
 * busy turn takes milliseconds. After a failover, when all clients connect at once, the last client would wait for a
 * second. While the requests wait, the turns are short.
 */
export class AcceptFirst {
  readonly #waiting: (() => void)[] = [];
  /** When the first of these clients connected; null while no client connects. */
  #since: number | null = null;
  #hasConnected = false;

  constructor(
    server: Server,
    private readonly now = () => performance.now(),
  ) {
    server.on('connection', () => {
      this.#hasConnected = true;
      if (this.#since !== null) return;
      this.#since = this.now();
      setImmediate(this.#endTurn);
    });
  }

  /** Calls `proceed` now, or when no client is connecting. */
  wait(proceed: () => void): void {
    if (this.#since === null) proceed();
    else this.#waiting.push(proceed);
  }

  #endTurn = (): void => {
    if (this.#since !== null && this.#hasConnected && this.now() - this.#since < MAX_WAIT_MS) {
      this.#hasConnected = false;
      setImmediate(this.#endTurn);
      return;
    }
    this.#since = null;
    for (const proceed of this.#waiting.splice(0)) proceed();
  };
}

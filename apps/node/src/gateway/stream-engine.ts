import type { IncomingMessage } from 'node:http';
import { channelPath } from '@quorate/contract';
import { errorBody, HttpError, type OriginGuard } from '@quorate/http';
import { Server as Engine, type Socket } from 'engine.io';
import type { FastifyInstance } from 'fastify';
import { tooManyConnections } from '../http/connection-limit.js';
import { rawAnswer } from '../http/connection.js';
import type { RouteSettings } from '../http/route-settings.js';
import { httpErrorOf } from '../http-error-of.js';
import { LongPolling } from './long-polling.js';
import { isFlooded } from './node-socket.js';
import { closeSoon, SendMemory } from './send-memory.js';

const PATH = '/socket.io/';
/** Clients only send short messages. */
const MAX_MESSAGE_BYTES = 16 * 1024;

class StreamEngine extends Engine {
  readonly polling = new LongPolling(this);

  /** Aborts the open polls, which would otherwise get a close packet, after which Python's client does not reconnect. */
  override close(): this {
    this.polling.abortPolls();
    return super.close();
  }
}

/**
 * Serves the transports of socket.io. The engine is not attached to the HTTP server: it would take polls away from
 * Fastify's limits and CORS, and its `allowRequest` sees only the first request of a session.
 */
export function createStreamEngine(http: FastifyInstance, guard: OriginGuard): Engine {
  // Compression would use memory outside the budget.
  const engine = new StreamEngine({ maxHttpBufferSize: MAX_MESSAGE_BYTES, httpCompression: false });
  engine.on('connection', (conn: Socket) => {
    closeWhenFlooded(conn);
    SendMemory.track(conn, http.budget, (written) => {
      const { name, sid } = conn.transport;
      if (name === 'polling') engine.polling.whenWritten(sid, written);
      else whenDrained(conn, written);
    });
  });
  const checkOrigin = (request: IncomingMessage) => {
    const refusal = guard.refusal(request, true);
    if (refusal !== null) throw new HttpError(403, errorBody('forbidden', refusal));
  };

  http.route<object, RouteSettings>({
    method: ['GET', 'POST'],
    url: PATH,
    config: { takesBody: true },
    handler: (request, reply) => {
      checkOrigin(request.raw);
      engine.polling.handle(reply);
    },
  });

  http.server.on('upgrade', (request, _socket, head) => {
    const { socket, url = '' } = request;
    if (url === channelPath) return;
    if (socket.destroyed || !url.startsWith(PATH)) return void socket.destroy();
    try {
      checkOrigin(request);
      if (!http.connections.hold(socket)) throw tooManyConnections;
      socket.once('close', () => http.connections.release(socket));
      engine.handleUpgrade(request, socket, head);
    } catch (error) {
      const close = () => socket.destroy();
      socket.on('error', close).end(rawAnswer(httpErrorOf(error)), close);
    }
  });
  return engine;
}

/** This also limits a client without a token, whose attempts to connect each queue an error. */
function closeWhenFlooded(conn: Socket): void {
  conn.on('packetCreate', () => {
    if (isFlooded({ conn })) closeSoon(conn);
  });
}

function whenDrained({ transport }: Socket, drained: () => void): void {
  const end = () => {
    transport.off('drain', end).off('close', end);
    drained();
  };
  transport.on('drain', end).on('close', end);
}

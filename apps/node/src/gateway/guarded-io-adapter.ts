import type { Server as HttpServer } from 'node:http';
import type { Socket } from 'node:net';
import type { INestApplicationContext } from '@nestjs/common';
import { IoAdapter } from '@nestjs/platform-socket.io';
import { channelPath, maxChannelRequestBytes } from '@quorate/contract';
import { errorBody, HttpError, type OriginGuard } from '@quorate/http';
import type { Namespace, Server, ServerOptions } from 'socket.io';
import { WebSocketServer } from 'ws';
import { installSocketAccess } from './socket-access.js';
import type { AccessGuard } from '../access/access.guard.js';
import { auditedRequest } from '../access/audit.js';
import type { Tokens } from '../access/tokens.js';
import { type ConnectionLimit, tooManyConnections } from '../http/connection-limit.js';
import { httpErrorOf } from '../http-error-of.js';

/** Clients only send short messages. */
const MAX_MESSAGE_BYTES = 16 * 1024;

const channelsAreOff = new HttpError(
  404,
  errorBody('not-found', 'This node has QUORATE_CHANNELS=off. Send the requests over HTTP.'),
);

/** Accepts only WebSocket connections, and only from clients that may use the REST API. */
export class GuardedIoAdapter extends IoAdapter {
  constructor(
    app: INestApplicationContext,
    private readonly guard: OriginGuard,
    private readonly access: AccessGuard,
    private readonly tokens: Tokens | null,
    private readonly connections: ConnectionLimit,
    private readonly allowsChannels: boolean,
  ) {
    super(app);
  }

  /** Channels are plain WebSockets, because the client does not include socket.io. */
  override create(port: number, options?: ServerOptions): Server | Namespace {
    if (options?.path !== channelPath) return super.create(port, options);
    // NestJS uses only `on('connection')` and `close`, which both kinds of server have.
    return this.#createChannelServer() as unknown as Server;
  }

  override createIOServer(port: number, options?: Partial<ServerOptions>): Server {
    const guarded: Partial<ServerOptions> = {
      ...options,
      transports: ['websocket'],
      serveClient: false,
      maxHttpBufferSize: MAX_MESSAGE_BYTES,
      allowRequest: (request, answer) => {
        const refusal = this.guard.refusal(request, true) ?? this.#hold(request.socket);
        answer(refusal, refusal === null);
      },
    };
    // The declared type requires all options, although each of them is optional.
    const server = super.createIOServer(port, guarded as ServerOptions);
    if (this.tokens !== null) installSocketAccess(server, this.tokens);
    return server;
  }

  #createChannelServer(): WebSocketServer {
    const server = new WebSocketServer({
      noServer: true,
      // Unlimited pongs and pieces of a message would take memory that nothing has reserved. `Channel` answers pings.
      autoPong: false,
      ...{ maxFragments: 64, maxBufferedChunks: 128 },
      maxPayload: maxChannelRequestBytes,
      verifyClient: ({ req: { socket, headers } }, answer) => {
        const request = auditedRequest(socket.remoteAddress ?? 'unknown', 'GET', channelPath, {});
        try {
          this.access.admit({ ...request, headers }, { role: 'reader', limited: 'checked' }, true);
          if (!this.allowsChannels) throw channelsAreOff;
        } catch (error) {
          const { status, body, headers: more } = httpErrorOf(error);
          const json = { ...more, 'Content-Type': 'application/json' };
          return answer(false, status, JSON.stringify(body), json);
        }
        answer(true);
      },
    });
    (this.httpServer as HttpServer).on('upgrade', (request, socket, head) => {
      if (request.url !== channelPath) return;
      server.handleUpgrade(request, socket, head, (one) => server.emit('connection', one, request));
    });
    return server;
  }

  /** Returns the reason if there is no room for another lasting connection. */
  #hold(socket: Socket): string | null {
    if (socket.destroyed || !this.connections.hold(socket)) return tooManyConnections.message;
    socket.once('close', () => this.connections.release(socket));
    return null;
  }
}

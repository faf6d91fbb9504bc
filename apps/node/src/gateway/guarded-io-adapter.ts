import type { INestApplicationContext } from '@nestjs/common';
import { IoAdapter } from '@nestjs/platform-socket.io';
import { channelPath, maxChannelRequestBytes } from '@quorate/contract';
import { errorBody, HttpError, type OriginGuard } from '@quorate/http';
import type { FastifyInstance } from 'fastify';
import { type Namespace, Server, type ServerOptions } from 'socket.io';
import { WebSocketServer } from 'ws';
import { installSocketAccess } from './socket-access.js';
import { createStreamEngine } from './stream-engine.js';
import type { AccessGuard } from '../http/access.guard.js';
import { auditedRequest } from '../access/audit.js';
import type { Tokens } from '../access/tokens.js';
import { httpErrorOf } from '../http-error-of.js';

const channelsAreOff = new HttpError(
  404,
  errorBody(
    'not-found',
    'This node has QUORATE_CHANNELS=off, or no key-value store. Send the requests over HTTP.',
  ),
);

/** Accepts connections only from clients that may use the REST API. */
export class GuardedIoAdapter extends IoAdapter {
  /** It exists even without the gateway for channels, so that their upgrades get a response. */
  readonly #channels: WebSocketServer;

  constructor(
    app: INestApplicationContext,
    private readonly guard: OriginGuard,
    private readonly access: AccessGuard,
    private readonly tokens: Tokens | null,
    private readonly http: FastifyInstance,
    private readonly allowsChannels: boolean,
  ) {
    super(app);
    this.#channels = this.#createChannelServer();
  }

  /** Channels are plain WebSockets, because the client does not include socket.io. */
  override create(port: number, options?: ServerOptions): Server | Namespace {
    if (options?.path !== channelPath) return super.create(port, options);
    // NestJS uses only `on('connection')` and `close`, which both kinds of server have.
    return this.#channels as unknown as Server;
  }

  override createIOServer(): Server {
    const server = new Server({ serveClient: false });
    server.bind(createStreamEngine(this.http, this.guard));
    if (this.tokens !== null) installSocketAccess(server, this.tokens);
    return server;
  }

  #createChannelServer(): WebSocketServer {
    const server = new WebSocketServer({
      noServer: true,
      // Unlimited pongs and message fragments would use memory outside the budget. `Channel` sends the pongs itself.
      autoPong: false,
      ...{ maxFragments: 64, maxBufferedChunks: 128 },
      maxPayload: maxChannelRequestBytes,
      verifyClient: ({ req: { socket, headers } }, answer) => {
        const request = auditedRequest(socket.remoteAddress ?? 'unknown', 'GET', channelPath, {});
        try {
          this.access.admit({ ...request, headers }, { role: 'reader', scoped: 'checked' }, true);
          if (!this.allowsChannels) throw channelsAreOff;
        } catch (error) {
          const { status, body, headers: more } = httpErrorOf(error);
          const json = { ...more, 'Content-Type': 'application/json' };
          return answer(false, status, JSON.stringify(body), json);
        }
        answer(true);
      },
    });
    this.http.server.on('upgrade', (request, socket, head) => {
      if (request.url !== channelPath) return;
      server.handleUpgrade(request, socket, head, (one) => server.emit('connection', one, request));
    });
    return server;
  }
}

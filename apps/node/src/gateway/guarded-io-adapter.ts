import type { Socket } from 'node:net';
import type { INestApplicationContext } from '@nestjs/common';
import { IoAdapter } from '@nestjs/platform-socket.io';
import type { OriginGuard } from '@quorate/http';
import type { Server, ServerOptions } from 'socket.io';
import { installSocketAccess } from './socket-access.js';
import type { Tokens } from '../access/tokens.js';
import { type ConnectionLimit, tooManyConnections } from '../http/connection-limit.js';

/** Clients only send short messages. */
const MAX_MESSAGE_BYTES = 16 * 1024;

/** Accepts only WebSocket connections, and only from clients that may use the REST API. */
export class GuardedIoAdapter extends IoAdapter {
  constructor(
    app: INestApplicationContext,
    private readonly guard: OriginGuard,
    private readonly tokens: Tokens | null,
    private readonly connections: ConnectionLimit,
  ) {
    super(app);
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

  /** Returns the reason if there is no room for another lasting connection. */
  #hold(socket: Socket): string | null {
    if (socket.destroyed || !this.connections.hold(socket)) return tooManyConnections.message;
    socket.once('close', () => this.connections.release(socket));
    return null;
  }
}

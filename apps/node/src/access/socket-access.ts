import { errorBody } from '@quorate/http';
import type { Server, Socket } from 'socket.io';
import { accessOf } from './caller.js';
import type { Token } from './parse-tokens.js';
import type { Tokens } from './tokens.js';

/** Accepts only sockets with a token, reports its role, and closes a socket when its token has been removed. */
export function installSocketAccess(server: Server, tokens: Tokens): void {
  server.use((socket, next) => {
    if (tokenOf(socket, tokens) !== null) {
      next();
      return;
    }
    const message = 'This node needs a token. Send a valid one as `auth.token` of socket.io.';
    next(Object.assign(new Error(message), { data: errorBody('unauthorized', message) }));
  });
  server.on('connection', (socket) => socket.on('resume', () => checkAgain(socket, tokens)));
  tokens.onChange(() => {
    for (const socket of server.sockets.sockets.values()) checkAgain(socket, tokens);
  });
}

function checkAgain(socket: Socket, tokens: Tokens): void {
  const token = tokenOf(socket, tokens);
  if (token === null) socket.disconnect(true);
  else socket.emit('access', accessOf(token));
}

/** A proxy can only add a header, and browsers can only send `auth`. */
function tokenOf({ handshake: { auth, headers } }: Socket, tokens: Tokens): Token | null {
  const { token } = auth as { readonly token?: unknown };
  return typeof token === 'string' ? tokens.find(token) : tokens.inHeader(headers.authorization);
}

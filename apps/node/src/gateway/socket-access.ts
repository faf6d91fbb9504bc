import type { ClientToNode } from '@quorate/contract';
import { errorBody, HttpError } from '@quorate/http';
import { checkRead, mayRead, notForScoped } from '@quorate/services';
import type { Token } from '@quorate/settings';
import type { Server, Socket } from 'socket.io';
import { accessOf } from '../access/access-of.js';
import type { Tokens } from '../access/tokens.js';

/** Throws an HttpError if a scoped token may not send this message. */
type Check = (token: Token, message: unknown) => void;

/** For a scoped token, an event without a check is rejected. */
export const socketChecks: Readonly<Record<keyof ClientToNode, Check>> = {
  // Always allowed, because the status, the metrics and this token's events contain no stored data.
  resume: () => undefined,
  trace: (_token, on) => on === false || refuse(),
  keys: (token, prefix) =>
    prefix === null || checkRead(token, typeof prefix === 'string' ? prefix : ''),
};

/** Accepts only sockets with a valid token, sends them the token's permissions, and enforces its scope. */
export function installSocketAccess(server: Server, tokens: Tokens): void {
  server.use((socket, next) => {
    if (tokenOf(socket, tokens) !== null) {
      next();
      return;
    }
    const message =
      'The token is missing, or the node does not know it. Send a valid one as `auth.token` of socket.io.';
    next(Object.assign(new Error(message), { data: errorBody('unauthorized', message) }));
  });

  const known = new WeakMap<Socket, Token>();
  /** Closes the socket if its token was revoked or its scope narrowed. That ends all its subscriptions. */
  const presentToken = (socket: Socket): Token | null => {
    const token = tokenOf(socket, tokens);
    if (token !== null && readsAllOf(token, known.get(socket) ?? token)) {
      known.set(socket, token);
      Object.assign(socket.data, { isScoped: token.scope !== null });
      return token;
    }
    socket.disconnect(true);
    return null;
  };
  const report = (socket: Socket) => {
    const token = presentToken(socket);
    if (token !== null) socket.emit('access', accessOf(token));
  };

  server.on('connection', (socket) => {
    socket.use(([event, message], next) => {
      const token = presentToken(socket);
      if (token !== null && isAccepted(socket, token, event, message)) next();
    });
    socket.on('resume', () => report(socket));
  });
  tokens.onChange(() => {
    for (const socket of server.sockets.sockets.values()) report(socket);
  });
}

/** Checks a message against the token's scope, and emits `refused` if it is rejected. */
function isAccepted(socket: Socket, token: Token, event: string, message: unknown): boolean {
  if (token.scope === null) return true;
  const check = Object.entries(socketChecks).find(([name]) => name === event)?.[1] ?? refuse;
  try {
    check(token, message);
    return true;
  } catch (error) {
    if (!(error instanceof HttpError)) throw error;
    socket.emit('refused', { event, error: error.body });
    return false;
  }
}

function refuse(): never {
  throw notForScoped;
}

function readsAllOf(token: Token, { scope }: Token): boolean {
  if (scope === null) return token.scope === null;
  return scope.read.every((prefix) => mayRead(token, prefix));
}

/** Accepts the token in either place, because a proxy can only add a header, and a browser can only send `auth`. */
function tokenOf({ handshake: { auth, headers } }: Socket, tokens: Tokens): Token | null {
  const { token } = auth as { readonly token?: unknown };
  return typeof token === 'string' ? tokens.find(token) : tokens.inHeader(headers.authorization);
}

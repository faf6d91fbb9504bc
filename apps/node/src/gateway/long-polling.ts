import type { IncomingMessage } from 'node:http';
import { badRequest, errorBody, HttpError } from '@quorate/http';
import { overloaded } from '@quorate/services';
import type { Server as Engine, Socket } from 'engine.io';
import type { FastifyReply } from 'fastify';
import { tooManyConnections } from '../http/connection-limit.js';
import { endIfSlow, whenSent } from '../http/request-memory.js';
import { MAX_SOCKETS } from './node-socket.js';

/** The request of the handshake, one incoming message, and the errors that a client without a token has not fetched. */
const SESSION_BYTES = 64 * 1024;

const tooManySessions = new HttpError(
  429,
  errorBody(
    'overloaded',
    `This node already has ${MAX_SOCKETS} long-polling clients. Retry later, or connect with transports: ['websocket'].`,
    { retryable: true },
  ),
);

interface Session {
  readonly release: () => void;
  latestPoll?: FastifyReply;
}

/**
 * Passes long-polling requests to engine.io, within the node's limits. A session outlives its TCP connections and begins
 * before the client sends a token. So the session itself counts as a connection, until it closes or upgrades to a WebSocket.
 */
export class LongPolling {
  /** By session id, or by request until engine.io has accepted the handshake. */
  readonly #sessions = new Map<string | IncomingMessage, Session>();

  constructor(private readonly engine: Engine) {
    engine.on('connection', (socket: Socket) => {
      const session = this.#sessions.get(socket.request);
      if (session === undefined) return;
      const { sid } = socket.transport;
      this.#sessions.delete(socket.request);
      this.#sessions.set(sid, session);
      socket.once('upgrade', () => this.#end(sid)).once('close', () => this.#end(sid));
    });
  }

  /** @throws HttpError 400, 429 */
  handle(reply: FastifyReply): void {
    const { raw: request, url, method, socket } = reply.request;
    // Parsed as engine.io parses it, so that both read the same value of a repeated parameter.
    const query = Object.fromEntries(new URL(url, 'http://localhost').searchParams);
    if ('j' in query) throw badRequest('JSONP is not supported. Use long polling or a WebSocket.');
    if (query.transport !== 'polling') {
      throw badRequest('This path needs transport=polling, or an upgrade to a WebSocket.');
    }
    if (socket.destroyed) return void reply.hijack();
    if (!query.sid) this.#begin(reply);
    else if (method === 'GET') this.#trackPoll(query.sid, reply);
    for (const [name, value] of Object.entries(reply.getHeaders())) {
      if (value !== undefined) reply.raw.setHeader(name, value);
    }
    this.engine.handleRequest(request, reply.hijack().raw);
  }

  /** Calls back when the response to the open poll has left the process. engine.io reports 'drain' before that. */
  whenWritten(sid: string, written: () => void): void {
    const poll = this.#sessions.get(sid)?.latestPoll;
    if (poll === undefined) return written();
    whenSent(poll, written);
    endIfSlow(poll);
  }

  abortPolls(): void {
    for (const session of this.#sessions.values()) abortPoll(session);
  }

  #begin(reply: FastifyReply): void {
    const { connections, budget } = reply.server;
    const { raw: request } = reply.request;
    if (this.#sessions.size >= MAX_SOCKETS) throw tooManySessions;
    if (!connections.hold(request)) throw tooManyConnections;
    const memory = budget.streams.reserve(SESSION_BYTES);
    const release = () => {
      connections.release(request);
      memory?.release();
    };
    this.#sessions.set(request, { release });
    whenSent(reply, () => this.#end(request));
    if (memory === null) throw overloaded;
  }

  #trackPoll(sid: string, reply: FastifyReply): void {
    const session = this.#sessions.get(sid);
    if (session === undefined) return;
    // Otherwise a client could leave an unread response on each of many connections.
    abortPoll(session);
    session.latestPoll = reply;
    // The server allows half-closed connections, so it would not notice that the client has left.
    const { socket } = reply.request;
    const leave = () => socket.destroy();
    socket.once('end', leave);
    whenSent(reply, () => socket.off('end', leave));
  }

  #end(key: string | IncomingMessage): void {
    this.#sessions.get(key)?.release();
    this.#sessions.delete(key);
  }
}

function abortPoll({ latestPoll }: Session): void {
  if (latestPoll?.raw.writableFinished === false) latestPoll.raw.destroy();
}

import { errorBody, HttpError } from '@quorate/http';
import { type NodeBudget, overloaded, RequestMemory, TINY_REQUEST_BYTES } from '@quorate/services';
import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify';
import { settingsOf } from './route-settings.js';

declare module 'fastify' {
  interface FastifyInstance {
    budget: NodeBudget;
  }
  interface FastifyRequest {
    /** Set by `memoryOf`. */
    memory: RequestMemory | null;
    /** When its service was called. Set by `HttpContext`. */
    startedAt: number;
  }
}

/** A client may take this long for an answer that it can ask for again, while others are refused. */
const SLOW_ANSWER_MS = 10_000;
/** A client that has closed its connection looks like one that has closed only its sending side, and still waits. */
const HALF_CLOSED_MS = 1000;

export const abandoned = new HttpError(
  429,
  errorBody(
    'overloaded',
    'This read had to wait, and its client has closed its side of the connection. Nothing was changed. Send it again, and keep the connection open.',
    { retryable: true },
  ),
);
const refusalText = JSON.stringify(overloaded.body);

/** It stays reserved until the route has answered and the answer has left the process, even if the client has gone. */
export function memoryOf(request: FastifyRequest): RequestMemory {
  return (request.memory ??= new RequestMemory(request.server.budget));
}

/** Whether its client has probably given up. A busy node must not spend its time on large answers for such clients. */
export function isAbandoned({ socket, startedAt }: FastifyRequest): boolean {
  return performance.now() - startedAt > HALF_CLOSED_MS && !socket.readable;
}

/** Lets the answer of every route take the place of all that its request had reserved. */
export function installRequestMemory(server: FastifyInstance, budget: NodeBudget): void {
  server.decorate('budget', budget);
  server.decorateRequest('memory', null);
  server.decorateRequest('startedAt', Infinity);
  server.addHook('onSend', (request, reply, payload, done) => {
    const bytes = typeof payload === 'string' || Buffer.isBuffer(payload) ? payload.length : 0;
    if (bytes <= TINY_REQUEST_BYTES) {
      request.memory?.release();
      return done(null, payload);
    }
    request.body = request.value = request.given = undefined;
    const memory = memoryOf(request);
    whenSent(reply, () => memory.release());
    const fits = memory.resize(bytes);
    if (!isRepeatable(request)) return done(null, payload);
    if (!fits) return done(null, refuse(reply));
    endIfSlow(reply);
    return done(null, payload);
  });
}

/** Calls `sent` when the answer has left the process, or its connection has ended. */
export function whenSent({ raw }: FastifyReply, sent: () => void): void {
  if (raw.destroyed) sent();
  else raw.once('close', sent);
}

/** Closes the connection of a client that holds memory for long while others need it. Never use it after a write. */
export function endIfSlow(reply: FastifyReply): void {
  if (reply.raw.writableFinished) return;
  const timer = whileOthersAreRefused(reply.server.budget, () => reply.raw.destroy());
  whenSent(reply, () => clearInterval(timer));
}

/** Calls `end` after each period in which the budget has refused a client. */
export function whileOthersAreRefused(budget: NodeBudget, end: () => void): NodeJS.Timeout {
  let { refusals } = budget;
  return setInterval(() => {
    if (budget.refusals > refusals) end();
    ({ refusals } = budget);
  }, SLOW_ANSWER_MS).unref();
}

function isRepeatable({ method, routeOptions }: FastifyRequest): boolean {
  return method === 'GET' && settingsOf(routeOptions).changesState !== true;
}

function refuse(reply: FastifyReply): string {
  void reply.code(overloaded.status).removeHeader('etag').header('retry-after', '1');
  void reply.type('application/json; charset=utf-8');
  return refusalText;
}

import type { CanActivate } from '@nestjs/common';
import type { FastifyReply } from 'fastify';
import { tooManyConnections } from './connection-limit.js';
import { whenSent } from './request-memory.js';

/** Lets a request keep its connection without end. Returns false while such requests have all that they may take. */
export function holdConnection(reply: FastifyReply): boolean {
  const { connections } = reply.server;
  const { socket } = reply.request;
  if (!connections.hold(socket)) return false;
  whenSent(reply, () => connections.release(socket));
  return true;
}

export const lastingGuard: CanActivate = {
  canActivate(context) {
    if (holdConnection(context.switchToHttp().getResponse<FastifyReply>())) return true;
    throw tooManyConnections;
  },
};

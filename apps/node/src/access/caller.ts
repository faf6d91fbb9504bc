import type { Access } from '@quorate/contract';
import type { Caller } from '@quorate/kv';
import type { FastifyRequest } from 'fastify';
import type { Token } from './parse-tokens.js';

/** The options of a service, with the sender of this request. `withMemory` includes it. */
export function withCaller<Options extends object>(
  request: FastifyRequest,
  options: Options,
): Options & { readonly caller: Caller | undefined } {
  return { ...options, caller: request.token };
}

/** @param token undefined on a node without tokens */
export function accessOf(token: Token | undefined): Access {
  const { name = null, role = 'operator', limits = null } = token ?? {};
  return { name, role, limits };
}

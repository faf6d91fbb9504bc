import type { Access } from '@quorate/contract';
import type { Token } from '@quorate/http';
import { type Principal, type WriteOptions, writeOptions } from '@quorate/services';
import type { FastifyRequest } from 'fastify';

/** The options of a service, with the sender of this request. `withMemory` includes it. */
export function withCaller<Options extends object>(
  request: FastifyRequest,
  options: Options,
): Options & { readonly caller: Principal | undefined } {
  // In Node.js 20, a spread with a further field gives each result a new hidden class, which slows all code that reads it.
  return Object.assign({}, options, { caller: request.token });
}

/** The options of a write, from the sender, the parameters and the headers of its request. */
export function writeOptionsOf(
  request: FastifyRequest,
  query: Omit<Parameters<typeof writeOptions>[0], 'caller'>,
): WriteOptions {
  return writeOptions(withCaller(request, query), request.headers);
}

/** @param token undefined on a node without tokens */
export function accessOf(token: Token | undefined): Access {
  const { name = null, role = 'operator', limits = null } = token ?? {};
  return { name, role, limits };
}

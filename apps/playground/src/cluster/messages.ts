import { badRequest, checked, parseQuery } from '@quorate/http';
import type { z } from 'zod';
import type { ClusterAnswer, ClusterRequest } from '../protocol.js';

// Reads requests and writes answers, which the web framework does in a real node.

/** @throws HttpError 400 */
export function queryIn<T>({ path }: Pick<ClusterRequest, 'path'>, schema: z.ZodType<T>): T {
  return checked(parseQuery(path.replace(/^[^?]*\??/, '')), schema);
}

/** @throws HttpError 400 */
export function jsonIn<T>(request: ClusterRequest, schema: z.ZodType<T>): T {
  let parsed: unknown;
  try {
    parsed = JSON.parse(new TextDecoder().decode(bytesIn(request)));
  } catch {
    throw badRequest('The body is not valid JSON.');
  }
  return checked(parsed, schema);
}

export function bytesIn({ body }: ClusterRequest): Uint8Array {
  return typeof body === 'string' ? Buffer.from(body) : (body ?? new Uint8Array(0));
}

export function json(value: unknown, status = 200): ClusterAnswer {
  return { status, headers: { 'content-type': 'application/json' }, body: JSON.stringify(value) };
}

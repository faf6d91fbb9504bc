import { checked, parseQuery } from '@quorate/http';
import type { z } from 'zod';
import type { ClusterAnswer, ClusterRequest } from '../protocol.js';

// Reads requests and writes answers, which the web framework does in a real node.

/** @throws HttpError 400 */
export function queryIn<T>({ path }: Pick<ClusterRequest, 'path'>, schema: z.ZodType<T>): T {
  return checked(parseQuery(path.replace(/^[^?]*\??/, '')), schema);
}

export function json(value: unknown, status = 200): ClusterAnswer {
  return { status, headers: { 'content-type': 'application/json' }, body: JSON.stringify(value) };
}

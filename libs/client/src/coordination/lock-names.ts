import type { Lock, LockList } from '@quorate/contract';
import { must } from '../error.js';
import type { HttpRequest, Schema } from '../http/endpoint.js';
import { checkKey } from '../keys/values.js';
import { newOrOlder, sendNameInPath } from '../legacy/older-node.js';
import type { KnownNode } from '../routing/known-node.js';

// How a request names a lock. A proxy may decode a path, merge its slashes and resolve its dots, but it keeps a query.

export function checkLockName(name: string): void {
  checkKey(name, 'name of a lock');
  // An older node needs the name in the path, where `fetch` resolves these.
  must(!/^\.{0,2}$/.test(name), "The name of a lock cannot be empty, '.' or '..'.");
}

/** Lists the first lock whose name begins with this one. Pass its answer to `lockIn`. */
export function holderRequest(name: string) {
  return { path: '/locks', query: { prefix: name, limit: 1 } } satisfies HttpRequest;
}

export function lockIn({ items: [first] }: LockList, name: string): Lock | null {
  return first?.name === name ? first : null;
}

/** Sends the name in the query. An older node gets it in the path. */
export function sendNamed<T>(
  node: KnownNode,
  name: string,
  request: HttpRequest,
  schema: Schema<T>,
  signal: AbortSignal,
): Promise<T> {
  return newOrOlder(
    node,
    () => node.json({ ...request, query: { name, ...request.query } }, schema, signal),
    () => sendNameInPath(node, name, request, schema, signal),
  );
}

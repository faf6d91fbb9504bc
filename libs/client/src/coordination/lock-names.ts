import { Lock, type LockList } from '@quorate/contract';
import { hasCode, must, QuorateError } from '../error.js';
import type { HttpRequest, Schema } from '../http/endpoint.js';
import { checkKey } from '../keys/values.js';
import type { KnownNode } from '../routing/known-node.js';
import { newOrOlder } from './older-nodes.js';

// How a request names a lock. A proxy may decode a path, merge its slashes and resolve its dots, but it keeps a query.

/** The parts of a name that such a proxy alters. */
const alterable = /(^|\/)(\/|\.\.?(\/|$))/;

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

/** Sends the name in the query. An older node gets it in the path, but only if it arrives there as it is. */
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
    async () => {
      if (alterable.test(name) && (await altersPaths(node, signal))) {
        const message = `${node.url} is an older node behind a proxy that would alter the name of the lock '${name}'. Upgrade the node, or use a name without '//', '/./' and '/../'.`;
        throw new QuorateError('older-member', message, { about: 'call', url: node.url });
      }
      const path = `${request.path}/${encodeURIComponent(name)}`;
      return node.json({ ...request, path }, schema, signal);
    },
  );
}

/** Reads the lock `../version`. If the path is altered, the answer is that of `GET /version` instead. */
async function altersPaths(node: KnownNode, signal: AbortSignal): Promise<boolean> {
  const isNoLock: Schema<boolean> = {
    safeParse: (answer) => ({ success: true, data: !Lock.safeParse(answer).success }),
  };
  try {
    return await node.json({ path: '/locks/..%2Fversion' }, isNoLock, signal);
  } catch (error) {
    if (hasCode(error, 'lock-not-held')) return false;
    throw error;
  }
}

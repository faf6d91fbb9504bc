import type { Lock, LockList } from '@quorate/contract';
import { must } from '../error.js';
import type { HttpRequest } from '../http/endpoint.js';
import { checkKey } from '../keys/values.js';
import type { Scope } from '../scope/scope.js';

// A request names a lock in its query. A proxy may decode a path, merge its slashes and resolve its dots, but it keeps a query.

export function checkLockName(name: string): void {
  checkKey(name, 'name of a lock');
  // The routes `/locks/{name}` could not reach such a lock, because a URL resolves these names.
  must(!/^\.{0,2}$/.test(name), "The name of a lock cannot be empty, '.' or '..'.");
}

export function fullLockName(scope: Scope, name: string): string {
  checkLockName(name);
  return scope.full(name, 'name of a lock');
}

/** Lists the first lock whose name begins with this one. Pass its answer to `lockIn`. */
export function holderRequest(name: string) {
  return { path: '/locks', query: { prefix: name, limit: 1 } } satisfies HttpRequest;
}

export function lockIn({ items: [first] }: LockList, name: string): Lock | null {
  return first?.name === name ? first : null;
}

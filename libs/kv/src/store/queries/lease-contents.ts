import type { LeaseContents } from '@quorate/contract';
import type { LockRequest } from '../locks.js';
import type { Store } from '../store.js';
import { toJson } from '../stored-bytes.js';

const MAX_LOCKS = 3;
const holderPart = /^.{0,80}/su;

/** Without `isShown`, it reads only the keys and locks that it names, so that a page of full leases is quick. */
export function leaseContents(
  store: Store,
  id: number,
  isShown?: (name: string) => boolean,
): LeaseContents {
  const all = store.leases.unorderedKeysOf(id);
  const keys = isShown === undefined ? all : new Set([...all].filter(isShown));
  const [first, second, third] = keys;
  const requests = store.locks.requestsOf(id).filter(({ name }) => isShown?.(name) ?? true);
  return {
    keyCount: keys.size,
    keys: [first, second, third].filter((key) => key !== undefined),
    lockCount: requests.length,
    locks: requests.slice(0, MAX_LOCKS).map((request) => describeRequest(store, request)),
  };
}

function describeRequest({ locks }: Store, { name, lease, request }: LockRequest) {
  const lock = locks.get(name);
  const own = [lock?.holder, ...(lock?.waiters ?? [])].find(
    (one) => one?.lease === lease && one.request === request,
  );
  const { value, encoding } = toJson(own?.value ?? '');
  const holder = encoding === 'utf8' ? (holderPart.exec(value)?.[0] ?? '') : '';
  return { name, isHeld: own === lock?.holder, holder };
}

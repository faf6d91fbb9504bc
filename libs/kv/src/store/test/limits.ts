import { parseLimitSize } from '@quorate/contract';
import type { TimedStore } from './timed-store.js';

export function setLimit(store: TimedStore, prefix: string, size: number | string) {
  return store.apply({ type: 'set-limit', prefix, size: parseLimitSize(String(size))! });
}

export const limitsOf = (store: TimedStore) => store.machine.store.limits.list();

/** What a visit of all keys with the prefix finds. */
export function countedUse(store: TimedStore, prefix: string): number {
  return [...store.machine.store.costs(prefix)]
    .filter(([key]) => key.startsWith(prefix))
    .reduce((sum, [, bytes]) => sum + bytes, 0);
}

import { maxPrefixLimits } from '@quorate/contract';
import { expect, test } from 'vitest';
import { countedUse, limitsOf, setLimit } from '../test/limits.js';
import { TimedStore } from '../test/timed-store.js';

const keyOf = (i: number) => `a/${String(i).padStart(5, '0')}`;

function largeStore(): TimedStore {
  const store = new TimedStore();
  store.limitTo(100_000_000);
  for (let i = 0; i < 25_000; i++) store.set(keyOf(i), i % 10 === 0 ? { ttlMs: 60_000 } : {});
  return store;
}

test('a new limit counts 10,000 keys in each entry, and misses no write meanwhile, also after a restore', () => {
  const first = largeStore();
  const { usedBytes } = first.machine.quota;
  setLimit(first, 'a/', '1GiB');
  expect(limitsOf(first)).toMatchObject([
    { isCounting: true, usedBytes: 10_000 * 56 + 1000 * 270 },
  ]);
  expect(first.machine.quota.usedBytes).toBe(usedBytes);
  expect(first.machine.store.keysWithTtl).toBe(2500);
  const stores = [first, first.restored()];
  for (const store of stores) {
    for (const boundary of [10_000, 20_000]) {
      expect(limitsOf(store)).toMatchObject([{ isCounting: true }]);
      store.set(keyOf(boundary - 1), { ttlMs: 60_000 }, 'counted');
      store.set(keyOf(boundary), {}, 'the first that is not counted');
      store.apply({ type: 'remove', key: keyOf(boundary + 1) });
      store.pass(2);
    }
    const [limit] = limitsOf(store);
    expect([limit?.isCounting, limit?.usedBytes]).toEqual([undefined, countedUse(store, 'a/')]);
    expect(store.machine.quota.usedBytes).toBe(limit?.usedBytes);
  }
});

test('a limit that is removed during its count leaves no deadline', () => {
  const store = largeStore();
  const before = [store.machine.deadlines.size, store.machine.quota];
  setLimit(store, 'a/', '1GiB');
  store.apply({ type: 'remove-limit', prefix: 'a/' });
  expect([store.machine.deadlines.size, store.machine.quota]).toEqual(before);
});

test('operators can limit 1,000 prefixes, and then only change or remove limits', () => {
  const store = new TimedStore();
  for (let i = 0; i < maxPrefixLimits; i++) setLimit(store, `${i}/`, 100);
  expect(limitsOf(store.restored())).toHaveLength(1000);
  expect(setLimit(store, 'more/', 100)).toMatchObject({ refused: 'too-many-limits' });
  expect(setLimit(store, '7/', 200)).toEqual({ existed: true });
  store.apply({ type: 'remove-limit', prefix: '7/' });
  expect(setLimit(store, 'more/', 100)).toEqual({ existed: false });
});

import { expect, test } from 'vitest';
import type { KvCommand } from './kv-command.js';
import { text } from './test/machine.js';
import { TimedStore } from './test/timed-store.js';

const full = { refused: 'quota-exceeded' };
const withoutReserve = ['coordination', 'quota'];
const used = (store: TimedStore) => store.machine.quota.usedBytes;

test.each<[string, number, (store: TimedStore, lease: number) => unknown]>([
  ['a key', 48 + 2 + 3, (store) => store.set('ä', {}, 'abc')],
  ['a longer value', 2, (store) => store.set('old', {}, 'abc')],
  ['a TTL', 256 + 6, (store) => store.set('old', { ttlMs: 1000 })],
  ['a TTL by a touch', 256 + 6, (store) => store.apply({ type: 'touch', key: 'old', ttlMs: 1000 })],
  [
    'a longer value that keeps the lifetime',
    2,
    (store) =>
      store.apply({ type: 'set', key: 'old', value: text('abc'), ttlMs: 9, keepTtl: true }),
  ],
  ['a binding to a lease', 256 + 6, (store, lease) => store.set('old', { lease })],
  [
    'a counter with a TTL',
    48 + 1 + 2 + 258,
    (store) => store.txn([{ type: 'increment', key: 'n', by: 10, ttlMs: 1000 }]),
  ],
  ['a lease', 512, (store) => store.apply({ type: 'grant-lease', ttlMs: 1000 })],
  ['a lock', 512 + 6, (store, lease) => store.acquire(lease, 0)],
])(
  '%s needs exactly %i bytes of room, also in a restored store, and gives them back',
  (_name, bytes, add) => {
    const store = new TimedStore();
    const lease = store.lease();
    store.set('old');
    const before = used(store);
    store.limitTo(before + bytes - 1, withoutReserve);
    expect(add(store, lease)).toMatchObject({ ...full, quota: { used: before, added: bytes } });
    expect(store.changes).toEqual([]);
    store.limitTo(before + bytes, withoutReserve);
    expect(add(store, lease)).not.toMatchObject(full);
    for (const each of [store.restored(), store]) {
      expect(each.machine.quota).toEqual({ usedBytes: before + bytes, limitBytes: before + bytes });
      each.pass(100_000);
      each.apply({ type: 'remove-prefix', prefix: '', limit: 10 });
      expect(used(each)).toBe(0);
    }
  },
);

test('a store above its limit applies what adds nothing, and hands locks to their waiters', () => {
  const store = new TimedStore();
  const [holder, waiter] = [store.lease(), store.lease()];
  store.acquire(holder);
  store.acquire(waiter);
  store.set('a', { ttlMs: 1000 });
  store.limitTo(1);
  expect(store.set('a', { ttlMs: 5000 }, 'w')).toEqual({ existed: true });
  store.txn([
    { type: 'set', key: 'b', value: text('w') },
    { type: 'remove', key: 'a' },
  ]);
  expect(store.keys).toEqual(['b']);
  expect(store.acquire(waiter)).toEqual({ existed: true });
  store.release(holder);
  expect(store.machine.holderOf('job')?.lease).toBe(waiter);
});

const grant = (store: TimedStore) => store.apply({ type: 'grant-lease', ttlMs: 60_000 });

/** Grants leases until one is refused. Returns their bytes. */
function fillWithLeases(store: TimedStore): number {
  const before = used(store);
  while (used(store) - before < 1_000_000 && !('refused' in grant(store)));
  return used(store) - before;
}

test.each([
  [200_000, 64 * 1024],
  [6_553_600, 102_400],
])(
  'a store that is full at %i bytes has a reserve of %i for leases and locks, but not for keys',
  (limit, reserve) => {
    const store = new TimedStore();
    store.limitTo(limit);
    for (let i = 0; i < 150; i++) grant(store);
    store.set('a', {}, 'x'.repeat(limit - used(store) - 49));
    for (const each of [store.restored(), store]) {
      const lease = each.lease();
      expect(each.acquire(lease)).toEqual({ existed: false });
      expect(each.set('b', { lease })).toMatchObject(full);
      each.apply({ type: 'revoke-lease', lease });
      expect(fillWithLeases(each)).toBe(reserve);
      expect(each.acquire(2)).toMatchObject(full);
    }
  },
);

test('leases and locks have their reserve even if the keys are far above the limit', () => {
  const store = new TimedStore();
  store.set('a', {}, 'x'.repeat(500_000));
  store.limitTo(1000);
  expect(fillWithLeases(store)).toBe(64 * 1024);
});

test('the reserve begins with the entry that switches it on, so an older log has the same results', () => {
  const store = new TimedStore();
  store.limitTo(1, withoutReserve);
  expect([grant(store), grant(store.restored())]).toMatchObject([full, full]);
  store.limitTo(1);
  expect(grant(store)).toMatchObject({ id: store.index });
});

test('no write is refused before all members have the feature', () => {
  const store = new TimedStore();
  store.limitTo(1, ['coordination']);
  expect(store.set('a')).toEqual({ existed: false });
  expect(store.machine.quota.limitBytes).toBeNull();
});

test('idempotency keys count until they expire, but for no more than a quarter of the limit', () => {
  const store = new TimedStore();
  store.limitTo(4000);
  store.keyed('first', { type: 'remove', key: 'a' });
  expect([used(store), used(store.restored())]).toEqual([261, 261]);
  for (let i = 0; i < 50; i++) store.keyed(String(i), { type: 'remove', key: 'a' });
  expect(used(store)).toBe(1000);
  store.pass(25 * 3_600_000);
  expect(used(store)).toBe(0);
});

test('a lower limit drops large results with the next one, in a restored store too', () => {
  const store = new TimedStore();
  const read: KvCommand = {
    type: 'txn',
    checks: [],
    success: [{ type: 'get', key: 'a' }],
    failure: [],
  };
  store.set('a', {}, 'x'.repeat(1_000_000));
  for (let i = 0; i < 9; i++) store.keyed(String(i), read);
  expect(used(store)).toBeGreaterThan(10_000_000);
  store.limitTo(2_000_000);
  for (const each of [store.restored(), store]) {
    expect(each.keyed('0', read)).toHaveProperty('result.succeeded');
    each.keyed('next', read);
    expect(each.keyed('0', read)).toHaveProperty('result.name', 'QuorateDroppedResult');
  }
});

test('the kept results of increments take a full store above its quota, by at most a quarter', () => {
  const store = new TimedStore();
  store.set('n', {}, '0');
  store.set('filler', {}, 'v'.repeat(4000 - used(store) - 48 - 6));
  store.limitTo(4000);
  const success = [{ type: 'increment', key: 'n', by: 1 } as const];
  for (let call = 1; call <= 9; call++) {
    store.keyed(`call ${call}`, { type: 'txn', checks: [], success, failure: [] });
  }
  expect([store.machine.keys.get('n')?.value, used(store)]).toEqual(['9', 5000]);
});

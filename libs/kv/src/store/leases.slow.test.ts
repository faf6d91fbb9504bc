import { maxLeaseKeys, maxLeases } from '@quorate/contract';
import { expect, it } from 'vitest';
import { TimedStore } from './test/timed-store.js';

it('a key that was written just before a long step of the clock gets its whole TTL', () => {
  const store = new TimedStore();
  store.set('a', { ttlMs: 30_000 });
  store.tick(60_000);
  store.tick(30_000);
  expect(store.keys).toEqual(['a']);
  store.tick(1);
  expect([store.keys, store.changes]).toEqual([[], [{ type: 'expire', key: 'a' }]]);
});

it('overwriting or removing a key ends its TTL and unbinds it from its lease', () => {
  const store = new TimedStore();
  const lease = store.lease(1000);
  for (const key of ['a', 'x/a']) store.set(key, { ttlMs: 1000 });
  for (const key of ['b', 'x/b']) store.set(key, { lease });
  const all = store.keys;
  store.apply({ type: 'remove-prefix', prefix: 'x/', limit: 10 });
  for (const key of all) store.set(key);
  store.pass(2000);
  expect([store.keys, store.machine.deadlines.size]).toEqual([all, 0]);
});

it('a renewal starts the TTL again, the keys expire in one entry, and the lease never returns', () => {
  const store = new TimedStore();
  const lease = store.lease(1000);
  for (const key of ['b', 'a']) store.set(key, { lease });
  store.pass(900);
  store.apply({ type: 'renew-lease', lease });
  store.pass(900);
  expect(store.machine.store.get('a')).toMatchObject({ lease, ttlMs: 101 });
  store.pass(101);
  expect(store.changes).toEqual(['a', 'b'].map((key) => ({ type: 'expire', key })));
  const ended = { refused: 'lease-not-found' };
  expect(store.apply({ type: 'renew-lease', lease })).toMatchObject(ended);
  expect(store.set('a', { lease })).toMatchObject(ended);
  expect(store.acquire(lease)).toMatchObject(ended);
});

it('full leases refuse further keys, and expire in separate entries', () => {
  const store = new TimedStore();
  for (const lease of [store.lease(1000), store.lease(1000)]) {
    for (let i = 0; i < maxLeaseKeys; i++) store.set(`${lease}/${i}`, { lease });
    expect(store.set('more', { lease })).toMatchObject({ refused: 'too-many-lease-keys' });
    expect(store.set(`${lease}/0`, { lease })).toEqual({ existed: true });
  }
  store.pass(2000);
  expect(store.machine.size).toBe(maxLeaseKeys);
  store.tick(0);
  expect(store.machine.size).toBe(0);
});

it('a lease beyond the limit is refused', () => {
  const { leases } = new TimedStore().machine.store;
  for (let id = 1; id <= maxLeases; id++) leases.grant(id, 1000);
  expect(leases.size).toBe(maxLeases);
  expect(leases.grant(maxLeases + 1, 1000)).toMatchObject({ refused: 'too-many-leases' });
});

it('a restored cluster ends all leases without granting a lock, and keeps keys with their own TTL', () => {
  const store = new TimedStore();
  store.set('own', { ttlMs: 1000 });
  store.set('bound', { lease: store.lease() });
  for (let i = 0; i < 2; i++) store.acquire(store.lease());
  store.machine.clusterReplaced({ index: 100, term: 2, clusterTimeMs: 0 });
  expect(store.changes).toEqual([
    { type: 'expire', key: 'bound' },
    { type: 'lock', name: 'job', holder: null },
  ]);
  expect([store.keys, store.machine.deadlines.size]).toEqual([['own'], 1]);
});

it.each([
  ['before keys that expired earlier, with the feature', ['leases-first'], null],
  [
    'after keys that expired earlier, as in older versions, without the feature',
    [],
    { token: 1503 },
  ],
])('a lease ends %s, also on a node that has loaded a snapshot', (_, features, holder) => {
  const store = new TimedStore();
  store.limitTo(1e9, features);
  for (let i = 0; i < 1500; i++) store.set(`${i}`, { ttlMs: 100 });
  store.acquire(store.lease(1000));
  store.tick(0);
  for (const each of [store.restored(), store]) {
    each.tick(2000);
    expect({ holder: each.machine.holderOf('job') }).toMatchObject({ holder });
    each.tick(0);
    expect([each.machine.holderOf('job'), each.keys]).toEqual([null, []]);
  }
});

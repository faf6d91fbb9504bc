import { maxLeaseLocks, maxLockRequests, maxLockWaiters } from '@quorate/contract';
import { expect, it } from 'vitest';
import { text } from './test/machine.js';
import { TimedStore } from './test/timed-store.js';

/** The lease 1 holds the lock `job`, and the leases 2, 3 and so on wait for it. */
function queue(...ttlsMs: number[]) {
  const store = new TimedStore();
  for (const lease of ttlsMs.map((ttlMs) => store.lease(ttlMs))) store.acquire(lease);
  return { store, holder: () => store.machine.holderOf('job') };
}

it('the entry that releases a lock grants it to the first waiter, even after its retry', () => {
  const { store, holder } = queue(9000, 9000, 9000);
  store.acquire(2);
  store.release(1);
  expect(store.changes).toMatchObject([{ name: 'job', holder: { lease: 2, token: store.index } }]);
  store.release(2);
  store.release(3);
  expect(holder()).toBeNull();
});

it("a waiter's release frees only its place", () => {
  const { store, holder } = queue(9000, 9000, 9000);
  expect([store.release(2), store.release(1, 2)]).toEqual([{ existed: true }, { existed: false }]);
  expect(holder()?.lease).toBe(1);
  store.release(1);
  expect(holder()?.lease).toBe(3);
});

it('a waiter whose lease has expired does not get the lock', () => {
  const { store, holder } = queue(9000, 1000, 9000);
  store.pass(2000);
  store.release(1);
  expect(holder()?.lease).toBe(3);
});

it('a waiter that expires together with the holder does not get the lock', () => {
  const { store } = queue(1000, 1500, 9000);
  store.pass(2000);
  expect(store.changes).toMatchObject([{ holder: { lease: 3 } }]);
});

it.each<[string, (store: TimedStore, lease: number) => unknown]>([
  ['was cancelled before it arrived', (store, lease) => store.release(lease)],
  ['was refused', (store, lease) => store.acquire(lease, 1, 'job', false)],
  [
    'was cancelled during its grant',
    (store, lease) => [store.acquire(lease), store.release(1), store.release(lease)],
  ],
])('a late copy of a request that %s does not get the lock', (_how, end) => {
  const { store, holder } = queue(9000);
  const lease = store.lease();
  end(store, lease);
  store.release(1);
  expect(store.acquire(lease)).toMatchObject({ refused: 'request-ended' });
  expect(holder()).toBeNull();
  store.acquire(lease, 2);
  expect(holder()).toMatchObject({ lease, request: 2 });
});

it('a holder that was paused beyond its TTL can change nothing with its token', () => {
  const { store, holder } = queue(1000, 9000);
  const { token } = holder()!;
  const [fence, value] = [{ lock: 'job', token }, text('')];
  store.apply({ type: 'set', key: 'a', value, fence });
  store.pass(2000);
  for (const result of [
    store.apply({ type: 'set', key: 'b', value, fence }),
    store.apply({ type: 'remove', key: 'a', fence }),
    store.apply({ type: 'remove-prefix', prefix: '', limit: 5, fence }),
    store.apply({ type: 'set-lock-value', name: 'job', token, value }),
  ]) {
    expect(result).toMatchObject({ refused: 'lock-lost' });
  }
  expect(store.apply({ type: 'evict', name: 'job', token })).toEqual({ existed: false });
  expect([store.keys, holder()?.lease]).toEqual([['a'], 2]);
});

it('a repeated release shows whether an operator has ended the grant, also in a restored store', () => {
  const { store } = queue(9000, 9000);
  store.limitTo(1_000_000);
  store.release(1);
  store.apply({ type: 'evict', name: 'job' });
  const lastEviction = store.index;
  for (const each of [store.restored(), store]) {
    expect(each.release(1)).toEqual({ existed: false, lastEviction: 0 });
    expect(each.release(2)).toEqual({ existed: false, lastEviction });
    each.apply({ type: 'revoke-lease', lease: 1 });
    expect(each.release(1)).toEqual({ existed: false });
  }
});

it('the requests of a lease, of a lock and of all locks are limited', () => {
  const store = new TimedStore();
  const [first, second] = [store.lease(), store.lease()];
  for (let request = 1; request <= maxLeaseLocks; request++) store.acquire(first, request);
  expect(store.acquire(first, 0)).toMatchObject({ refused: 'too-many-lease-locks' });
  store.acquire(second);
  const { locks } = store.machine.store;
  expect(locks.get('job')?.waiters).toHaveLength(maxLockWaiters);
  expect(store.acquire(second, 0)).toMatchObject({ refused: 'too-many-waiters' });
  const other = { lease: first, request: 0, value: text('') };
  while (locks.requests < maxLockRequests) locks.add({ name: `${locks.requests}`, ...other }, 1);
  expect(store.acquire(second, 0, 'free')).toMatchObject({ refused: 'too-many-lock-requests' });
});

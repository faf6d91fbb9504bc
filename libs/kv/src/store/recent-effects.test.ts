import { expect, it } from 'vitest';
import { RecentEffects } from './recent-effects.js';
import { text } from './test/machine.js';
import { TimedStore } from './test/timed-store.js';

const set = { type: 'set', key: 'a', value: text('v') } as const;

it.each<[string, (store: TimedStore) => unknown]>([
  ['condition-failed', (store) => store.apply({ ...set, condition: { index: 99 } })],
  ['condition-failed', (store) => store.txn([set], [{ type: 'exists', key: 'a', exists: true }])],
  ['lock-lost', (store) => store.apply({ ...set, fence: { lock: 'job', token: 1 } })],
  [
    'quota-exceeded',
    (store) => {
      store.limitTo(1);
      store.set('a');
    },
  ],
  ['repeat', (store) => [store.keyed('k', set), store.keyed('k', set)]],
  ['repeat', (store) => [store.lease(), store.acquire(1), store.acquire(1)]],
  ['key-reused', (store) => [store.keyed('k', set), store.keyed('k', { ...set, key: 'b' })]],
  ['not-found', (store) => store.apply({ type: 'remove', key: 'a' })],
  ['not-found', (store) => store.apply({ type: 'remove-prefix', prefix: 'a', limit: 9 })],
  ['nothing-to-change', (store) => store.txn([{ type: 'get', key: 'a' }])],
])('a command without an effect has the reason %s (%#)', (reason, run) => {
  const store = new TimedStore();
  run(store);
  const effects = store.machine.recentEffects.between(1, store.index);
  expect(effects.get(store.index)).toMatchObject([{ changed: false, reason }]);
});

it('a new key, a lease, a lock and its release each have an effect', () => {
  const store = new TimedStore();
  store.set('a');
  const lease = store.lease();
  store.acquire(lease);
  store.release(lease);
  const effects = [...store.machine.recentEffects.between(1, 4).values()].flat();
  expect(effects.map(({ changed }) => changed)).toEqual([true, true, true, true]);
});

it('only the latest 20,000 effects are kept, in their order', () => {
  const recent = new RecentEffects();
  for (let index = 1; index < 20_000; index++) recent.add(index, { changed: true });
  for (const changed of [true, false, false]) recent.add(20_000, { changed });
  expect([...recent.between(1, 3).keys()]).toEqual([3]);
  const last = recent.between(20_000, 20_000).get(20_000);
  expect(last?.map(({ changed }) => changed)).toEqual([true, false, false]);
});

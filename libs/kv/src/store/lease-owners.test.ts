import { expect, it } from 'vitest';
import { encodeCommand, featureOf } from './kv-command.js';
import { TimedStore } from './test/timed-store.js';

const grant = (owner?: string) => ({ type: 'grant-lease', ttlMs: 1000, owner }) as const;

it('a grant without an owner keeps its bytes, and one with an owner needs the feature', () => {
  const [plain, owned] = [encodeCommand(grant()), encodeCommand(grant('ann'))];
  expect([String(plain), featureOf(plain)]).toEqual([
    '\x03{"type":"grant-lease","ttlMs":1000}',
    'coordination',
  ]);
  expect([String(owned), featureOf(owned)]).toEqual([
    '\x06{"type":"grant-lease","ttlMs":1000,"owner":"ann"}',
    'owners',
  ]);
});

it('a grant from before the feature is applied once when it is repeated with an owner', () => {
  const store = new TimedStore();
  const first = store.keyed('once', grant());
  expect(store.keyed('once', grant('ann'))).toEqual(first);
  expect(store.machine.store.leases.size).toBe(1);
});

it('a snapshot keeps the owner of a lease beside a lease without one', () => {
  const store = new TimedStore();
  store.apply(grant());
  store.apply(grant('ann'));
  store.release(2);
  expect(String([...store.restored().machine.snapshot()].at(-1))).toBe(
    '[{"type":"lease","id":1,"ttlMs":1000,"endedRequest":0},' +
      '{"type":"lease","id":2,"ttlMs":1000,"endedRequest":1,"owner":"ann"}]',
  );
});

it('the owner counts towards the quota while its lease exists', () => {
  const store = new TimedStore();
  store.limitTo(520, ['quota']);
  expect(store.apply(grant('alice'))).toMatchObject({ refused: 'quota-exceeded' });
  store.apply(grant('ann'));
  expect(store.restored().machine.store.usedParts).toMatchObject({ leases: 518, keys: 0 });
  store.pass(2000);
  expect(store.machine.quota.usedBytes).toBe(0);
});

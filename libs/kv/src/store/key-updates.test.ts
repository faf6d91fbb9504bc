import { maxLeaseKeys } from '@quorate/contract';
import { expect, it } from 'vitest';
import { text } from './test/machine.js';
import { TimedStore } from './test/timed-store.js';

const touch = (key: string, lifetime: object) => ({ type: 'touch', key, ...lifetime }) as const;
const keeping = (lifetime = {}) =>
  ({ type: 'set', key: 'a', value: text('new'), keepTtl: true, ...lifetime }) as const;

it('a touch starts the TTL again, and changes neither the index nor what watchers see', () => {
  const store = new TimedStore();
  store.set('a', { ttlMs: 1000 });
  store.pass(600);
  expect(store.apply(touch('a', { ttlMs: 1000 }))).toEqual({ existed: true });
  expect(store.changes).toEqual([]);
  for (const each of [store.restored(), store]) {
    each.pass(600);
    expect(each.machine.store.get('a')).toMatchObject({ value: 'v', index: 1, version: 1 });
    each.pass(600);
    expect(each.keys).toEqual([]);
  }
});

it('a touch never creates a key', () => {
  const store = new TimedStore();
  expect(store.apply(touch('a', { ttlMs: 1000 }))).toEqual({ existed: false });
  store.set('a');
  const done = store.txn([{ type: 'remove', key: 'a' }, touch('a', { ttlMs: 1000 })]);
  expect(done).toMatchObject({ results: [{}, { existed: false }] });
  expect([store.keys, store.machine.deadlines.size]).toEqual([[], 0]);
});

it('a touch moves a key to a lease, unless that has ended or is full', () => {
  const store = new TimedStore();
  const [from, to, full] = [store.lease(), store.lease(), store.lease()];
  for (let i = 0; i < maxLeaseKeys; i++) store.set(`k${i}`, { lease: full });
  store.set('a', { lease: from });
  expect(store.apply(touch('a', { lease: 9999 }))).toMatchObject({ refused: 'lease-not-found' });
  expect(store.apply(touch('a', { lease: full }))).toMatchObject({
    refused: 'too-many-lease-keys',
  });
  store.apply(touch('a', { lease: to }));
  for (const lease of [from, full]) store.apply({ type: 'revoke-lease', lease });
  expect(store.keys).toEqual(['a']);
  store.apply({ type: 'revoke-lease', lease: to });
  expect(store.keys).toEqual([]);
});

it('a write with keepTtl gives its TTL only to a new key', () => {
  const store = new TimedStore();
  for (const existed of [false, true, false]) {
    expect(store.apply(keeping({ ttlMs: 1000 }))).toEqual({ existed });
    store.pass(600);
  }
});

it('a write with keepTtl leaves the key on its lease', () => {
  const store = new TimedStore();
  const lease = store.lease();
  store.set('a', { lease });
  store.apply(keeping());
  expect(store.machine.store.get('a')).toMatchObject({ value: 'new', lease });
});

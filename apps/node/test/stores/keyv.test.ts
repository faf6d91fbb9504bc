import keyvTestSuite, { keyvIteratorTests } from '@keyv/test-suite';
import type { Client } from '@quorate/client';
import { keyvStore } from '@quorate/client/stores';
import { maxTtlMs } from '@quorate/contract';
import { Keyv, type KeyvStoreAdapter } from 'keyv';
import * as vitest from 'vitest';
import { oddKeys, oneNode } from './one-node.js';

const { beforeAll, describe, expect, it } = vitest;
const newClient = oneNode();
let db: Client;

beforeAll(() => {
  db = newClient();
});

describe('@keyv/test-suite', () => {
  const store = (): KeyvStoreAdapter => keyvStore(db);
  describe('adapter', () => keyvTestSuite(vitest, Keyv, store));
  describe('iterator', () => keyvIteratorTests(vitest, Keyv, store));
});

it('keeps long and odd keys apart, and returns them from the iterator', async () => {
  const keyv = new Keyv(keyvStore(db, { prefix: 'odd/' }), { useKeyPrefix: false });
  for (const [i, key] of oddKeys.entries()) await keyv.set(key, i);
  expect(await keyv.get(oddKeys)).toEqual([...oddKeys.keys()]);
  const listed = [];
  for await (const [key] of keyv.iterator!(undefined)) listed.push(key);
  expect(new Set(listed)).toEqual(new Set(oddKeys));
});

it('clears no namespace whose name begins with its own', async () => {
  const all = ['a', 'a/b', 'a:b'].map((namespace) => new Keyv(keyvStore(db), { namespace }));
  for (const keyv of all) await keyv.set('key', 1);
  await all[0]!.clear();
  expect(await Promise.all(all.map((keyv) => keyv.has('key')))).toEqual([false, true, true]);
});

it('lets the cluster remove a value after its TTL, but never earlier', async () => {
  const keyv = new Keyv(keyvStore(db), { namespace: 'ttl', throwOnErrors: true });
  await keyv.set('year', 1, maxTtlMs - 0.5);
  await keyv.set('longer', 1, maxTtlMs + 1);
  expect(await db.getEntry('keyv/ttl/ttl:year')).toHaveProperty('ttlMs');
  expect(await db.getEntry('keyv/ttl/ttl:longer')).not.toHaveProperty('ttlMs');
});

it('refuses options that it would ignore, and the prefix of all keys', () => {
  for (const options of ['a/', { ttl: 5 }, { prefix: '' }]) {
    expect(() => keyvStore(db, options as never)).toThrow('prefix');
  }
});

import keyvTestSuite, { keyvIteratorTests } from '@keyv/test-suite';
import type { Client } from '@quorate/client';
import { maxTtlMs } from '@quorate/client/internals';
import { oneNode } from '@quorate/test-kit/clusters/one-node';
import { hourMs } from '@quorate/test-kit/hours';
import { fc, test } from '@quorate/test-kit/properties';
import { warnings } from '@quorate/test-kit/warnings';
import { Keyv, type KeyvStoreAdapter } from 'keyv';
import { Keyv as Keyv6, KeyvBridgeAdapter } from 'keyv6';
import * as vitest from 'vitest';
import { keyvStore } from './index.js';
import {
  answersOf,
  type Application,
  keyIndex,
  sampling,
  sequencesOf,
  someKeys,
  type Step,
} from './test/sequences.js';

const { beforeAll, describe, expect, it } = vitest;
const newClient = oneNode();

describe('@keyv/test-suite', () => {
  let db: Client;
  beforeAll(() => void (db = newClient()));
  const store = (): KeyvStoreAdapter => keyvStore(db);
  describe('adapter', () => keyvTestSuite(vitest, Keyv, store));
  /** One iterator test gives one store to two namespaces, which the store rejects. */
  class WithOwnStore<Value> extends Keyv<Value> {
    constructor(options?: object) {
      super({ ...options, store: store() });
    }
  }
  describe('iterator', () => keyvIteratorTests(vitest, WithOwnStore, store));
});

/** The methods that both versions of Keyv have. */
interface AnyKeyv {
  get(key: string): Promise<unknown>;
  getMany(keys: string[]): Promise<unknown>;
  has(key: string): Promise<boolean>;
  set(key: string, value: unknown, ttl?: number): Promise<boolean>;
  delete(key: string): Promise<boolean>;
  clear(): Promise<void>;
  iterator?(namespace?: undefined): AsyncIterable<unknown>;
}

const calls = fc.record({
  keyv: fc.nat(1),
  key: keyIndex,
  action: fc.oneof(
    fc.constantFrom('set', 'append'),
    fc.constantFrom('get', 'getMany', 'has', 'delete', 'clear', 'list'),
  ),
  value: fc.constantFrom<unknown>('', ':a\ud800', 0, null, undefined, { a: [1] }, Buffer.of(255)),
  // Keyv still returns a value in the millisecond of its expiry.
  ttl: fc.constantFrom<number | undefined>(
    undefined,
    0,
    hourMs - 1,
    3 * hourMs - 1.5,
    -hourMs,
    2 * maxTtlMs,
  ),
});
type Call = typeof calls extends fc.Arbitrary<infer Value> ? Value : never;

function application(keyvs: AnyKeyv[], keys: string[]): Application<Call> {
  return async ({ action, value, ttl, ...call }, pause) => {
    const [keyv, key] = [keyvs[call.keyv]!, keys[call.key]!];
    const actions = {
      get: () => keyv.get(key),
      getMany: () => keyv.getMany(keys),
      has: () => keyv.has(key),
      set: () => keyv.set(key, value, ttl),
      clear: () => keyv.clear(),
      // The docs list this difference: a Map may still hold an expired key. The read removes it.
      delete: () => keyv.get(key).then(() => keyv.delete(key)),
      append: async () => {
        const old = await keyv.get(key);
        await pause();
        return [old, await keyv.set(key, [old, value], ttl)];
      },
      // The docs list this difference: the order.
      list: async () => {
        const entries = new Set();
        for await (const entry of keyv.iterator!()) entries.add(entry);
        return entries;
      },
    };
    // Keyv 5 itself throws for some keys that are no strings.
    return actions[action]().catch(String);
  };
}

const versions = {
  'Keyv 5': (namespace, db) => new Keyv(db ? keyvStore(db) : new Map(), { namespace }),
  'Keyv 5 without useKeyPrefix': (namespace, db) =>
    new Keyv(db ? keyvStore(db) : new Map(), { namespace, useKeyPrefix: false }),
  'Keyv 6': (namespace, db, shared) => new Keyv6(db ? keyvStore(db) : shared, { namespace }),
} satisfies Record<
  string,
  (namespace: string, db: Client | null, shared: Map<string, unknown>) => AnyKeyv
>;
const version = fc.constantFrom(...(Object.keys(versions) as (keyof typeof versions)[]));
/** The first namespace is a prefix of the second. */
const twoNamespaces = fc.constantFrom<string[]>(['a', 'a/b'], ['a', 'a:b'], ['', '/'.repeat(200)]);
const jsonKeys = someKeys.filter((keys) => keys.every((key) => typeof key !== 'bigint'));

const step = (keyv: number, action: Call['action']) => ({
  call: { keyv, action, key: 0, value: 1, ttl: 0 },
  isSlow: false,
});
const example: [keyof typeof versions, string[], string[], Step<Call>[]] = [
  'Keyv 5',
  ['a', 'a/b'],
  ['\ud800'],
  [step(1, 'set'), step(0, 'clear'), step(1, 'list')],
];

test.prop([version, twoNamespaces, jsonKeys, sequencesOf(calls)], sampling(10, [example]))(
  'Keyv 5 and 6 answer as with a Map, except where the docs say otherwise',
  async (name, namespaces, anyKeys, steps) => {
    // The iterator of Keyv 6 throws if a Map has a key that is no string.
    const keys = name === 'Keyv 6' ? anyKeys.map(String) : anyKeys;
    const [db, shared] = [newClient(), new Map<string, unknown>()];
    const keyvsOn = (client: Client | null) =>
      namespaces.map((namespace) => versions[name](namespace, client, shared));
    expect(await answersOf(steps, application(keyvsOn(db), keys), db)).toEqual(
      await answersOf(steps, application(keyvsOn(null), keys)),
    );
  },
);

it('rejects a second Keyv 5 with another namespace, and keeps serving the first', async () => {
  const store = keyvStore(newClient());
  // The store must not mistake a new listener or a changed namespace for a second Keyv.
  const one = new Keyv(store.on(), { throwOnErrors: true });
  one.namespace = 'one';
  await one.set('key', 1);
  expect(() => new Keyv(store, { namespace: 'other' })).toThrow('once for each Keyv');
  expect(await one.get('key')).toBe(1);
  const same = new Keyv(store, { namespace: 'one' });
  expect(await same.get('key')).toBe(1);
  expect(() => (same.namespace = 'other')).toThrow('once for each Keyv');
  expect(await one.get('key')).toBe(1);
});

it('the error for a shared store says how to reach the keys that such a store has written', async () => {
  const db = newClient();
  await db.setJson('keyv/flags/users:ann', { value: '{"value":"Ann"}' });
  const shared = keyvStore(db);
  const share = () => ['users', 'flags'].map((namespace) => new Keyv(shared, { namespace }));
  expect(share).toThrow(/keyv\/flags\/'.* store\.namespace = 'flags'/);
  const store = keyvStore(db);
  const users = new Keyv(store, { namespace: 'users' });
  store.namespace = 'flags';
  expect(await users.get('ann')).toBe('Ann');
});

it('clears a Keyv 5 that has changed its namespace after a listener was added to its store', async () => {
  const [store, warned] = [keyvStore(newClient()), warnings()];
  const keyv = new Keyv(store, { throwOnErrors: true });
  store.on();
  keyv.namespace = 'renamed';
  await keyv.set('key', 1);
  await keyv.clear();
  expect([await keyv.get('key'), warned]).toEqual([undefined, []]);
});

it('shows the keys of Keyv 5 to Keyv 6 only with the adapter that the docs describe', async () => {
  const db = newClient();
  const [old, value] = [new Keyv(keyvStore(db)), [':text', Buffer.of(255)]];
  await old.set('key', value);
  expect(await new Keyv6(keyvStore(db), { namespace: 'keyv' }).get('key')).toBeUndefined();
  const store = Object.assign(keyvStore(db), { namespace: 'keyv' });
  const adapter = new KeyvBridgeAdapter(store, { namespace: 'keyv', namespaceSeparator: ':' });
  expect(await new Keyv6(adapter).get('key')).toEqual(value);
  await new Keyv6(adapter).set('new', value);
  expect(await old.get('new')).toEqual(value);
});

it('lets the cluster remove a value after its TTL, but never earlier', async () => {
  const db = newClient();
  const keyv = new Keyv(keyvStore(db), { namespace: 'ttl', throwOnErrors: true });
  await keyv.set('year', 1, maxTtlMs - 0.5);
  await keyv.set('longer', 1, maxTtlMs + 1);
  expect(await db.getEntry('keyv/ttl/ttl:year')).toHaveProperty('ttlMs');
  expect(await db.getEntry('keyv/ttl/ttl:longer')).not.toHaveProperty('ttlMs');
});

it('refuses options that it would ignore, and the prefix of all keys', () => {
  for (const options of ['a/', { ttl: 5 }, { prefix: '' }]) {
    expect(() => keyvStore(newClient(), options as never)).toThrow('prefix');
  }
});

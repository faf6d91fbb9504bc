import { setImmediate } from 'node:timers/promises';
import { promisify } from 'node:util';
import { oneNode } from '@quorate/test-kit/clusters/one-node';
import fastifySession from '@fastify/session';
import session, { type SessionData } from 'express-session';
import { Keyv } from 'keyv';
import { Keyv as Keyv6 } from 'keyv6';
import { describe, expect, it } from 'vitest';
import { keyvStore, rateLimitStore, sessionStore } from './index.js';

const newClient = oneNode();

describe.each([
  ['short keys', ''],
  ['keys that are stored as hashes', 'x'.repeat(200)],
])('with %s, an unawaited write and then a deletion leave nothing', (_, start) => {
  const keys = Array.from({ length: 50 }, (_, at) => `${start}${at}`);
  const nothing = keys.map(() => undefined);

  it('in the store of Keyv, also after setMany', async () => {
    const store = keyvStore(newClient()) as ReturnType<typeof keyvStore> & {
      setMany(writes: object[]): Promise<unknown>;
    };
    const calls = [
      store.setMany(keys.map((key) => ({ key, value: 'old' }))),
      ...keys.flatMap((key) => [store.set(key, 'new'), store.delete(key)]),
    ];
    expect(await store.getMany(keys)).toEqual(nothing);
    await Promise.all(calls);
    expect(await store.getMany(keys)).toEqual(nothing);
  });

  // Keyv itself serializes a value asynchronously, so it calls any store a few microtasks later.
  it.each([
    [5, () => new Keyv({ store: keyvStore(newClient()) })],
    [6, () => new Keyv6({ store: keyvStore(newClient()) as never })],
  ])('through Keyv %i', async (_version, open) => {
    const keyv = open() as Keyv;
    const calls = [];
    for (const key of keys) {
      calls.push(keyv.set(key, 'old'));
      await setImmediate();
      calls.push(keyv.delete(key));
    }
    await Promise.all(calls);
    expect(await Promise.all(keys.map((key) => keyv.get(key)))).toEqual(nothing);
  });

  it.each([
    ['express-session', session],
    ['@fastify/session', fastifySession as unknown as typeof session],
  ])('in the store of %s', async (_name, library) => {
    const store = sessionStore(newClient(), library);
    const data = { cookie: {} } as SessionData;
    const calls = keys.flatMap((key) => [
      promisify(store.set.bind(store))(key, data),
      promisify(store.destroy.bind(store))(key),
    ]);
    await Promise.all(calls);
    expect(await promisify(store.length.bind(store))()).toBe(0);
  });

  it('in the store of a rate limiter', async () => {
    const store = rateLimitStore(newClient());
    const calls = keys.flatMap((key) => [store.increment(key), store.resetKey(key)]);
    const getAll = () => Promise.all(keys.map((key) => store.get(key)));
    expect(await getAll()).toEqual(nothing);
    await Promise.all(calls);
    expect(await getAll()).toEqual(nothing);
  });
});

it.each([
  [5, () => new Keyv({ store: keyvStore(newClient()) })],
  [6, () => new Keyv6({ store: keyvStore(newClient()) as never })],
])('a set after an unawaited clear of Keyv %i stays', async (_version, open) => {
  const keyv = open() as Keyv;
  for (let round = 0; round < 10; round++) {
    await Promise.all([keyv.clear(), keyv.set(`key ${round}`, 'new')]);
    expect(await keyv.get([`key ${round - 1}`, `key ${round}`])).toEqual([undefined, 'new']);
  }
});

import { promisify } from 'node:util';
import type { Client } from '@quorate/client';
import { oneNode } from '@quorate/test-kit/clusters/one-node';
import { hourMs } from '@quorate/test-kit/hours';
import session from 'express-session';
import { Keyv } from 'keyv';
import { beforeAll, expect, it, onTestFinished, vi } from 'vitest';
import { keyvStore, rateLimitStore, sessionStore, throttlerStorage } from './index.js';

/** The hashes under which the keys `'#a'` and `7` are stored. */
const textHash = '#ccc66411293a794f77ee325d4baf638dd351a0fd7c6f1fc747e6eb701d1fd9a7';
const numberHash = '#7902699be42c8a8e46fbbb4501726517e86b22c56a189f7625a6da49081b2451';

/** What the stores of 0.2.0 wrote. */
const written = {
  'keyv/keyv/keyv:a': String.raw`{"value":"{\"value\":1}"}`,
  [`keyv/a%2Fb/${textHash}`]: String.raw`{"key":"#a","value":"{\"value\":2}"}`,
  'rate-limit/5-per-3600000/ip': '1',
  [`rate-limit/5-per-3600000/${numberHash}`]: '1',
  [`sessions/${textHash}`]:
    '{"cookie":{"originalMaxAge":3600000,"expires":"2020-01-01T00:00:00.000Z","httpOnly":true,"path":"/"},"changes":1}',
  'throttler/default/counted': '1',
  'throttler/default/blocked': '3',
};

/** What 0.17.0 added: a login's deadline, here a past one, and the folder of a second limiter with equal settings. */
const added = {
  'sessions/ended':
    '{"cookie":{"originalMaxAge":3600000,"expires":"2020-01-01T00:00:00.000Z","httpOnly":true,"path":"/","endsAt":1577836860000}}',
  'rate-limit/6-per-3600000-2/ip': '4',
};

const newClient = oneNode();
let db: Client;

beforeAll(async () => {
  db = newClient();
  for (const [key, value] of Object.entries({ ...written, ...added })) {
    await db.set(key, value, { ttlMs: hourMs });
  }
});

it('Keyv reads the values of 0.2.0', async () => {
  const odd = new Keyv(keyvStore(db), { namespace: 'a/b', useKeyPrefix: false });
  expect([await new Keyv(keyvStore(db)).get('a'), await odd.get('#a')]).toEqual([1, 2]);
  expect((await odd.iterator!(undefined).next()).value).toEqual(['#a', 2]);
});

it('both limiters continue the counters of 0.2.0', async () => {
  const [store, storage] = [rateLimitStore(db), throttlerStorage(db)];
  store.init({ windowMs: hourMs, limit: 5 });
  const hit = (key: string) => storage.increment(key, hourMs, 2, hourMs, 'default');
  expect(await store.increment('ip')).toMatchObject({ totalHits: 2 });
  expect(await store.increment(7 as never)).toMatchObject({ totalHits: 2 });
  expect(await hit('counted')).toMatchObject({ totalHits: 2, isBlocked: false });
  expect(await hit('blocked')).toMatchObject({ isBlocked: true });
});

it('a login of 0.2.0 is valid until its stored cookie expires', async () => {
  const store = sessionStore(db, session);
  const get = promisify(store.get.bind(store));
  expect(await get('#a')).toBeNull();
  vi.setSystemTime('2019-12-31T23:59:00Z');
  onTestFinished(() => void vi.useRealTimers());
  expect(await get('#a')).toMatchObject({ changes: 1 });
});

it('a login of 0.17.0 has ended at its deadline, although its key remains', async () => {
  const store = sessionStore(db, session);
  expect(await promisify(store.get.bind(store))('ended')).toBeNull();
});

it('the second of two equal limiters continues its counter of 0.17.0', async () => {
  const stores = [rateLimitStore(db), rateLimitStore(db)];
  for (const store of stores) store.init({ windowMs: hourMs, limit: 6 });
  const hits = await Promise.all(stores.map((store) => store.increment('ip')));
  expect(hits).toMatchObject([{ totalHits: 1 }, { totalHits: 5 }]);
});

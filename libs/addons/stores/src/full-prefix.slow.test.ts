import { promisify } from 'node:util';
import type { Client, QuorateError } from '@quorate/client';
import { eventually } from '@quorate/test-kit';
import { oneNode } from '@quorate/test-kit/clusters/one-node';
import { hourMs, hoursOf } from '@quorate/test-kit/hours';
import { createCache } from 'cache-manager';
import { createCache as createCache8 } from 'cache-manager8';
import session from 'express-session';
import { Keyv } from 'keyv';
import { Keyv as Keyv6 } from 'keyv6';
import { describe, expect, it, onTestFinished } from 'vitest';
import {
  type KeyvStore,
  keyvStore,
  rateLimitStore,
  sessionStore,
  throttlerStorage,
} from './index.js';

const newClient = oneNode({ QUORATE_QUOTA: '1MiB' });
const page = 'x'.repeat(20_000);
const cookie = Object.assign(new session.Cookie(), { maxAge: hourMs });

/** The tests share one quota, so each removes its keys. */
function ownClient(): Client {
  const db = newClient();
  onTestFinished(async () => {
    await db.removePrefix('', { all: true });
  });
  return db;
}

describe.each([
  ['Keyv 5', (store: KeyvStore) => new Keyv(store), createCache],
  ['Keyv 6', (store: KeyvStore) => new Keyv6(store) as unknown as Keyv, createCache8],
])('a cache on %s that has filled its prefix', (_, newKeyv, newCache) => {
  /** Writes more than the quota in pages, and then ever smaller values, so that no room is left. */
  async function fullCache() {
    const db = ownClient();
    await db.setLimit('cache/', '25%');
    const keyv = newKeyv(keyvStore(db, { prefix: 'cache/', cache: true }));
    const fullPrefixes = new Set<string | undefined>();
    keyv.on('error', (error: QuorateError) => fullPrefixes.add(error.prefix));
    const cache = (newCache as typeof createCache)({ ttl: hourMs, stores: [keyv] });
    for (let n = 0; n < 60; n++) await cache.set(`page ${n}`, page);
    for (let size = page.length; size > 0; size >>= 1) {
      await cache.set(`rest ${size}`, page.slice(-size));
    }
    return { db, cache, keyv, fullPrefixes };
  }

  it('fails no login and no rate limit', async () => {
    const { db, fullPrefixes } = await fullCache();
    const logins = sessionStore(db, session);
    await promisify(logins.set.bind(logins))('ann', { cookie });
    expect(await promisify(logins.get.bind(logins))('ann')).toHaveProperty('cookie');
    expect(await rateLimitStore(db).increment('ann')).toMatchObject({ totalHits: 1 });
    const hit = await throttlerStorage(db).increment('ann', hourMs, 5, hourMs, 'default');
    expect(hit).toMatchObject({ totalHits: 1, isBlocked: false });
    expect([...fullPrefixes]).toEqual([`${db.prefix}cache/`]);
  });

  it('still reads its entries, and computes those that it cannot store', async () => {
    const { cache } = await fullCache();
    expect(await cache.wrap('page 0', () => 'computed again')).toBe(page);
    expect(await cache.wrap('new', () => page + page)).toBe(page + page);
    expect(await cache.get('new')).toBeUndefined();
  });

  it('returns no stale value after a refused write', async () => {
    const { cache } = await fullCache();
    const value = page.repeat(5);
    await cache.set('page 0', value);
    await cache.mset(['page 1', 'page 2'].map((key) => ({ key, value })));
    const found = await cache.mget(['page 0', 'page 1', 'page 2', 'page 3']);
    expect(found.map((text) => text === page)).toEqual([false, false, false, true]);
  });

  it.each([
    ['an entry has expired', (_db: Client, keyv: Keyv) => keyv.set('page 0', page, 1)],
    ['it was cleared', (_db: Client, keyv: Keyv) => keyv.clear()],
    ['the limit was raised', (db: Client) => db.setLimit('cache/', '50%')],
  ])('stores new entries again when %s', async (_name, makeRoom) => {
    const { db, keyv } = await fullCache();
    const store = () => keyv.set('new', page.slice(100), hourMs);
    expect(await store()).toBe(false);
    await makeRoom(db, keyv);
    await eventually(async () => expect(await store()).toBe(true));
  });
});

it('in a full prefix, a login is renewed and ended, and only a new login fails', async () => {
  const db = ownClient();
  const logins = sessionStore(db, session);
  const save = promisify(logins.set.bind(logins));
  await save('ann', { cookie });
  await db.touch('sessions/ann', { ttlMs: 60_000 });
  await db.setLimit('sessions/', 0);
  await expect(save('bob', { cookie })).rejects.toMatchObject({ prefix: `${db.prefix}sessions/` });
  await promisify(logins.touch.bind(logins))('ann', { cookie });
  expect(hoursOf((await db.getEntry('sessions/ann'))!.ttlMs!)).toBe(1);
  await save('ann', { cookie });
  await promisify(logins.destroy.bind(logins))('ann');
  expect(await db.count()).toBe(0);
});

it('a limit on the default prefix of a store stops only that store', async () => {
  const db = ownClient();
  const logins = sessionStore(db, session);
  const writes = {
    'keyv/': () => keyvStore(db).set('ann', 1),
    'rate-limit/': () => rateLimitStore(db).increment('ann'),
    'sessions/': () => promisify(logins.set.bind(logins))('ann', { cookie }),
    'throttler/': () => throttlerStorage(db).increment('ann', hourMs, 5, hourMs, 'default'),
  };
  for (const limited of Object.keys(writes)) {
    await db.setLimit(limited, 0);
    const refused: string[] = [];
    for (const [prefix, write] of Object.entries(writes)) {
      await write().catch(() => refused.push(prefix));
    }
    expect(refused).toEqual([limited]);
    await db.removeLimit(limited);
    await db.removePrefix('', { all: true });
  }
});

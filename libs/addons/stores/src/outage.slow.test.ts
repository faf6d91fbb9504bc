import { promisify } from 'node:util';
import { Client, connect, type QuorateError } from '@quorate/client';
import { isOutage } from '@quorate/client/internals';
import { Cluster } from '@quorate/test-kit/clusters/cluster';
import { HostedNode } from '@quorate/test-kit/clusters/hosted-node';
import { hourMs } from '@quorate/test-kit/hours';
import { type Cache, createCache } from 'cache-manager8';
import session from 'express-session';
import { Keyv } from 'keyv6';
import { beforeAll, expect, it, onTestFinished, vi } from 'vitest';
import { keyvStore, rateLimitStore, sessionStore, throttlerStorage } from './index.js';
import { runSample } from './test/samples.js';

const timeoutMs = 50;
const login = { cookie: new session.Cookie() };
/** The client's own time limit is longer than that of a test, so a call ends in time only by the limit of a store. */
let db: Client;
let cache: Cache;
let isRevoked: (id: string) => Promise<boolean>;

beforeAll(async () => {
  const cluster = await Cluster.start(HostedNode, 3);
  db = connect(cluster.nodes[0]!.url, { timeoutMs: hourMs });
  const scope = { db, createCache, Keyv, keyvStore };
  ({ cache } = await runSample<{ cache: Cache }>('stores.md', ['cache'], scope));
  ({ isRevoked } = await runSample<{ isRevoked: typeof isRevoked }>(
    'stores.md',
    ['isRevoked'],
    scope,
  ));
  await Promise.all(cluster.nodes.slice(1).map((node) => node.stop()));
  return async () => {
    await cluster[Symbol.asyncDispose]();
    await db.close();
  };
});

it('without a majority, each operation of each store fails by the timeoutMs of the store', async () => {
  const keyv = keyvStore(db, { timeoutMs, cache: true });
  const limiter = rateLimitStore(db, { timeoutMs });
  const logins = sessionStore(db, session, { timeoutMs });
  const results = await Promise.allSettled([
    keyv.get('key'),
    keyv.getMany(['key']),
    keyv.set('key', 1, hourMs),
    keyv.delete('key'),
    keyv.clear(),
    keyv.iterator().next(),
    limiter.get('key'),
    limiter.increment('key'),
    limiter.resetAll(),
    throttlerStorage(db, { timeoutMs }).increment('key', hourMs, 1, hourMs, 'default'),
    promisify(logins.get.bind(logins))('id'),
    promisify(logins.set.bind(logins))('id', login),
    promisify(logins.touch.bind(logins))('id', login),
    promisify(logins.destroy.bind(logins))('id'),
    promisify(logins.all.bind(logins))(),
    promisify(logins.length.bind(logins))(),
    promisify(logins.clear.bind(logins))(),
  ]);
  const outages = results.map((result) => result.status === 'rejected' && isOutage(result.reason));
  expect(outages).toEqual(results.map(() => true));
});

it('the calls of one operation share the timeoutMs of the store', async () => {
  const limits: number[] = [];
  const spy = vi.spyOn(Client.prototype, 'txn').mockImplementation(async (_, options) => {
    limits.push(options!.timeoutMs!);
    await vi.advanceTimersByTimeAsync(600);
    return { succeeded: true, index: 1, results: [{ found: { value: '1' } }] } as never;
  });
  vi.useFakeTimers();
  onTestFinished(() => {
    vi.useRealTimers();
    spy.mockRestore();
  });
  await throttlerStorage(db, { timeoutMs: 1000 }).increment('key', hourMs, 1, hourMs, 'default');
  expect(limits).toEqual([1000, 400]);
});

it('without a majority, the cache of the docs computes its value', async () => {
  expect(await cache.wrap('menu', () => 'computed')).toBe('computed');
});

it('without a majority, the list of revoked tokens of the docs fails, where cache-manager reports a miss', async () => {
  const store = keyvStore(db, { timeoutMs });
  const inCache = createCache({ stores: [new Keyv({ store, throwOnErrors: true })] });
  expect(await inCache.get('token')).toBeUndefined();
  await expect(isRevoked('token')).rejects.toSatisfy((error: QuorateError) => isOutage(error));
});

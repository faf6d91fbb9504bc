import { maxTtlMs } from '@quorate/client/internals';
import { oneNode } from '@quorate/test-kit/clusters/one-node';
import { hourMs, hoursOf } from '@quorate/test-kit/hours';
import { fc, test } from '@quorate/test-kit/properties';
import { warnings } from '@quorate/test-kit/warnings';
import type { RequestHandler } from 'express';
import { MemoryStore, type Options, rateLimit, type Store } from 'express-rate-limit';
import { expect, it, onTestFinished, vi } from 'vitest';
import { rateLimitStore } from './index.js';
import { oneServer } from './test/one-server.js';
import {
  answersOf,
  type Application,
  keyIndex,
  sampling,
  sequencesOf,
  someKeys,
  type Step,
} from './test/sequences.js';

const newClient = oneNode({ QUORATE_QUOTA: '1MiB' });
const send = oneServer();
const ok: RequestHandler = (_request, response) => void response.end();

/** `MemoryStore` with the difference that the docs list: to take back a hit starts no window. */
class ExpectedStore extends MemoryStore {
  override async decrement(key: string): Promise<void> {
    if ((await this.get(key)) !== undefined) await super.decrement(key);
  }
}

interface Call {
  limiter: number;
  key: number;
  action: 'succeed' | 'fail' | 'burst' | 'getKey' | 'resetKey' | 'resetAll';
}

/** Two limiters, whose limits differ. */
function application(
  stores: Store[],
  keys: string[],
  options: Partial<Options>,
): Application<Call> {
  const decrements = stores.map((store) => vi.spyOn(store, 'decrement').mock.results);
  const limiters = stores.map((store, i) =>
    rateLimit({
      ...options,
      store,
      limit: 1 + 2 * i,
      standardHeaders: 'draft-6',
      keyGenerator: (request) => keys[Number(request.headers.cookie)]!,
    }),
  );
  return async ({ limiter, key, action }, pause) => {
    const middleware = limiters[limiter]!;
    const request = async (handler: RequestHandler) => {
      const { statusCode, headers } = await send([middleware, handler], String(key));
      const hours = ['ratelimit-reset', 'retry-after'].map((name) =>
        hoursOf(1000 * Number(headers[name])),
      );
      return [statusCode, headers['ratelimit-remaining'], ...hours].join();
    };
    if (action === 'resetAll') return stores[limiter]!.resetAll!();
    if (action === 'resetKey') return middleware.resetKey(keys[key]!);
    if (action === 'getKey') return (await middleware.getKey(keys[key]!))?.totalHits;
    // The answers to simultaneous requests are only certain if no hit is taken back between them.
    if (action === 'burst' && !options.skipFailedRequests && !options.skipSuccessfulRequests) {
      return (await Promise.all([ok, ok, ok].map(request))).sort();
    }
    const answer = await request(async (_request, response) => {
      await pause();
      response.status(action === 'fail' ? 400 : 200).end();
    });
    // The middleware takes back a hit after the answer.
    await decrements[limiter]!.at(-1)?.value;
    return answer;
  };
}

const settings = fc.record<Partial<Options>>({
  windowMs: fc.constantFrom(2 * hourMs, 5 * hourMs),
  skipFailedRequests: fc.boolean(),
  skipSuccessfulRequests: fc.boolean(),
});
const calls = fc.record<Call>({
  limiter: fc.nat(1),
  key: keyIndex,
  action: fc.oneof(
    { weight: 2, arbitrary: fc.constantFrom('succeed', 'fail', 'burst') },
    { weight: 1, arbitrary: fc.constantFrom('getKey', 'resetKey', 'resetAll') },
  ),
});

const step = (action: Call['action'], key = 0) => ({
  call: { limiter: 0, key, action },
  isSlow: false,
});
const example: [Partial<Options>, string[], Step<Call>[]] = [
  { windowMs: hourMs, skipFailedRequests: true },
  [undefined, null, 1n] as never,
  [step('fail'), step('succeed'), step('succeed'), step('succeed', 1), step('succeed', 2)],
];

test.prop([settings, someKeys, sequencesOf(calls)], sampling(6, [example]))(
  'express-rate-limit answers as with its MemoryStore, except where the docs say otherwise',
  async (options, keys, steps) => {
    const db = newClient();
    const stores = [rateLimitStore(db), rateLimitStore(db)];
    const expected = [new ExpectedStore(), new ExpectedStore()];
    onTestFinished(() => expected.forEach((store) => store.shutdown()));
    expect(await answersOf(steps, application(stores, keys, options), db)).toEqual(
      await answersOf(steps, application(expected, keys, options)),
    );
  },
);

/** Sends a request through each limiter in turn, and returns the status codes. */
async function statusesOf(...limiters: RequestHandler[]) {
  const statuses = [];
  for (const limiter of limiters) statuses.push((await send([limiter, ok])).statusCode);
  return statuses;
}

it('limiters with equal settings count separately, and each together with its twin at another replica', async () => {
  const [db, warned] = [newClient(), warnings()];
  const limiter = () => rateLimit({ limit: 1, store: rateLimitStore(db.withPrefix('shop/')) });
  const [search, login] = [limiter(), limiter()];
  expect(await statusesOf(search, login, search, login)).toEqual([200, 200, 429, 429]);
  expect(warned).toEqual([]);
  // The names depend only on the settings and the order, so they are the same at all replicas.
  const count = (name: string) => db.count(`shop/rate-limit/${name}/`);
  expect([await count('1-per-60000'), await count('1-per-60000-2')]).toEqual([1, 1]);
});

it('limiters that are given the same prefix share their counters, without a warning', async () => {
  const [db, warned] = [newClient(), warnings()];
  const limiter = () => rateLimit({ limit: 1, store: rateLimitStore(db, { prefix: 'both/' }) });
  expect([await statusesOf(limiter(), limiter()), warned]).toEqual([[200, 429], []]);
});

it('a limiter that is created for each request still limits, with a warning that names the option prefix', async () => {
  const [db, warned] = [newClient(), warnings()];
  const limiter: RequestHandler = (...args) =>
    rateLimit({ limit: 2, validate: false, store: rateLimitStore(db) })(...args);
  expect(await statusesOf(limiter, limiter, limiter)).toEqual([200, 200, 429]);
  expect(warned).toEqual([expect.stringMatching(/'rate-limit\/2-per-60000\/'.* option prefix/)]);
});

it('two limiters of one request cause no complaint of express-rate-limit', async () => {
  const db = newClient();
  const complaints = vi.spyOn(console, 'error');
  onTestFinished(() => complaints.mockRestore());
  const limiter = (limit: number, prefix?: string) =>
    rateLimit({ limit, store: rateLimitStore(db, { prefix }) });
  await send([limiter(7), limiter(7), limiter(8), limiter(7, 'other/'), ok]);
  expect(complaints.mock.calls).toEqual([]);
});

it('leaves no rejection unhandled when it cannot take back hits, and warns once', async () => {
  const [db, warned] = [newClient(), warnings()];
  const store = rateLimitStore(db);
  await db.close();
  void store.resetKey('key');
  await store.decrement('key');
  await expect(store.resetKey('key')).rejects.toMatchObject({ code: 'closed' });
  expect(warned).toEqual([expect.stringContaining('could not take back hits (closed)')]);
});

it('takes no counter below 0, and ends a window after one year at the latest', async () => {
  const store = rateLimitStore(newClient());
  store.init({ windowMs: 2 * maxTtlMs });
  await store.increment('late');
  await Promise.all([store.decrement('late'), store.decrement('late')]);
  const { totalHits, resetTime } = await store.increment('late');
  expect([totalHits, hoursOf(resetTime.getTime() - Date.now())]).toEqual([1, hoursOf(maxTtlMs)]);
});

it('fails a request that a full store cannot count, unless passOnStoreError is set', async () => {
  const db = newClient();
  onTestFinished(async () => {
    await db.removePrefix('', { all: true });
  });
  for (let bytes = 2 ** 19; bytes >= 64; bytes /= 2) {
    await db.set(String(bytes), 'x'.repeat(bytes)).catch(() => undefined);
  }
  const complaints = vi.spyOn(console, 'error').mockReturnValue();
  onTestFinished(() => complaints.mockRestore());
  const statusWith = async (passOnStoreError: boolean) => {
    const store = rateLimitStore(newClient());
    return (await send([rateLimit({ store, passOnStoreError }), ok])).statusCode;
  };
  expect([await statusWith(false), await statusWith(true)]).toEqual([507, 200]);
});

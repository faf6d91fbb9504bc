import { Controller, type ExecutionContext, Get, Module } from '@nestjs/common';
import { APP_GUARD, NestFactory } from '@nestjs/core';
import { FastifyAdapter, type NestFastifyApplication } from '@nestjs/platform-fastify';
import {
  ThrottlerGuard,
  ThrottlerModule,
  type ThrottlerStorage,
  ThrottlerStorageService,
} from '@nestjs/throttler';
import { oneNode } from '@quorate/test-kit/clusters/one-node';
import { hourMs, hoursOf } from '@quorate/test-kit/hours';
import { fc, test } from '@quorate/test-kit/properties';
import type { FastifyRequest } from 'fastify';
import { beforeAll, expect, onTestFinished } from 'vitest';
import { throttlerStorage } from './index.js';
import {
  answersOf,
  type Application,
  keyIndex,
  sampling,
  sequencesOf,
  someKeys,
  type Step,
} from './test/sequences.js';

const newClient = oneNode();

/** The storage in memory, with the difference that the docs list: all hits of a window end with it, or with its block. */
class ExpectedStorage extends ThrottlerStorageService {
  readonly #windows = new Map<string, { start: number; end: number }>();

  override async increment(key: string, ttl: number, limit: number, block: number, name: string) {
    const now = Date.now();
    let window = this.#windows.get(key);
    if (window === undefined || window.end <= now) window = { start: now, end: now + ttl };
    this.#windows.set(key, window);
    const record = await super.increment(`${key}/${window.start}`, ttl, limit, block, name);
    if (record.isBlocked) window.end = now + 1000 * record.timeToBlockExpire;
    return record;
  }
}

type Call = { key: number; limit: number; isBurst: boolean };

interface Settings {
  ttl: number;
  blockDuration: number;
  /** A request picks one of these, as an application does that gives some users a higher limit. */
  limits: number[];
}

/** What the guard uses for each request, by its URL. So one application serves all sequences. */
const requests = new Map<string, Settings & { limit: number; tracker(): Promise<string> }>();
let storage: ThrottlerStorage;
let app: NestFastifyApplication;

beforeAll(async () => {
  const of = (context: ExecutionContext) =>
    requests.get(context.switchToHttp().getRequest<FastifyRequest>().url)!;
  @Controller()
  class Hello {
    @Get()
    hello() {
      return 'hello';
    }
  }
  const throttling = ThrottlerModule.forRoot({
    storage: { increment: (...hit) => storage.increment(...hit) },
    getTracker: (_request, context) => of(context).tracker(),
    // The default makes a hash, which would hide odd keys from the storage.
    generateKey: (_context, tracker: unknown) => String(tracker),
    throttlers: [
      {
        ttl: (context) => of(context).ttl,
        limit: (context) => of(context).limit,
        blockDuration: (context) => of(context).blockDuration,
      },
    ],
  });
  @Module({
    imports: [throttling],
    controllers: [Hello],
    providers: [{ provide: APP_GUARD, useClass: ThrottlerGuard }],
  })
  class App {}
  app = await NestFactory.create(App, new FastifyAdapter(), { logger: false });
  await app.init();
  return () => app.close();
});

function application(
  used: ThrottlerStorage,
  keys: string[],
  settings: Settings,
): Application<Call> {
  storage = used;
  return async ({ key, limit, isBurst }, pause) => {
    const request = async () => {
      const url = `/?${requests.size}`;
      const tracker = async () => (isBurst || (await pause()), keys[key]!);
      requests.set(url, { ...settings, limit: settings.limits[limit]!, tracker });
      const { statusCode, headers } = await app.inject(url);
      const seconds = Number(headers['retry-after'] ?? headers['x-ratelimit-reset']);
      return [statusCode, headers['x-ratelimit-remaining'], hoursOf(1000 * seconds)].join();
    };
    return isBurst ? (await Promise.all([request(), request(), request()])).sort() : request();
  };
}

const settings = fc.record<Settings>({
  ttl: fc.constantFrom(2 * hourMs, 4 * hourMs),
  blockDuration: fc.constantFrom(0, hourMs, 4 * hourMs),
  limits: fc.constantFrom([2, 2], [1, 4], [0, 0], [3, Infinity]),
});
const calls = fc.record<Call>({
  key: keyIndex,
  limit: fc.nat(1),
  isBurst: fc.nat(4).map((n) => n === 1),
});

const burst = (limit: number) => ({ call: { key: 0, limit, isBurst: true }, isSlow: false });
const example: [Settings, string[], Step<Call>[]] = [
  { ttl: hourMs, blockDuration: 3 * hourMs, limits: [2, 9] },
  ['key'],
  [burst(0), { hours: 2 }, burst(1), { hours: 1 }, burst(0)],
];

test.prop([settings, someKeys, sequencesOf(calls)], sampling(6, [example]))(
  'the guard of @nestjs/throttler answers as with its storage in memory, except where the docs say otherwise',
  async (options, keys, steps) => {
    const [db, expected] = [newClient(), new ExpectedStorage()];
    onTestFinished(() => expected.onApplicationShutdown());
    expect(await answersOf(steps, application(throttlerStorage(db), keys, options), db)).toEqual(
      await answersOf(steps, application(expected, keys, options)),
    );
  },
);

import { Controller, Get, Module } from '@nestjs/common';
import { APP_GUARD, NestFactory } from '@nestjs/core';
import { FastifyAdapter } from '@nestjs/platform-fastify';
import { ThrottlerGuard, ThrottlerModule, type ThrottlerOptions } from '@nestjs/throttler';
import { rateLimitStore, throttlerStorage } from '@quorate/client/stores';
import { maxTtlMs } from '@quorate/contract';
import express from 'express';
import { type Options, rateLimit } from 'express-rate-limit';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { until } from '../../../../tools/test-kit/index.mjs';
import { listening, oddKeys, oneNode, statusCounts } from './one-node.js';

const newClient = oneNode({ QUORATE_QUOTA: '1MiB' });
const hourMs = 3_600_000;

describe('express-rate-limit', () => {
  function replica(prefix: string, ...limiters: Partial<Options>[]): Promise<string> {
    const [app, db] = [express(), newClient()];
    for (const options of limiters) {
      app.use(rateLimit({ windowMs: hourMs, ...options, store: rateLimitStore(db, { prefix }) }));
    }
    return listening(app.get('/', (_request, response) => void response.end()));
  }

  it('counts simultaneous hits at several replicas exactly, and each limiter apart', async () => {
    const complaints = vi.spyOn(console, 'error');
    onTestFinished(() => complaints.mockRestore());
    const urls = await Promise.all([1, 2].map(() => replica('a/', { limit: 99 }, { limit: 15 })));
    expect(await statusCounts(urls, 15)).toEqual({ 200: 15, 429: 15 });
    const { headers } = await fetch(urls[0]!);
    expect(Number(headers.get('retry-after'))).toBeGreaterThan(3000);
    expect(complaints).not.toHaveBeenCalled();
  });

  it('takes back a skipped request', async () => {
    const url = await replica('skipped/', { limit: 1, skipSuccessfulRequests: true });
    const db = newClient();
    await fetch(url);
    const counter = () => db.get(`skipped/1-per-${hourMs}/127.0.0.1`);
    await until('the hit is taken back', async () => (await counter()) === '0');
    expect((await fetch(url)).status).toBe(200);
  });

  it('neither creates a counter nor takes one below 0 with a late decrement', async () => {
    const store = rateLimitStore(newClient());
    store.init({ windowMs: hourMs });
    await store.decrement('late');
    expect(await store.get('late')).toBeUndefined();
    await store.increment('late');
    await Promise.all([store.decrement('late'), store.decrement('late')]);
    expect(await store.increment('late')).toMatchObject({ totalHits: 1 });
    await store.resetKey('late');
    expect(await store.get('late')).toBeUndefined();
  });

  it('counts long and odd keys apart, in a window of more than a year', async () => {
    const store = rateLimitStore(newClient());
    store.init({ windowMs: 2 * maxTtlMs });
    for (const key of oddKeys) expect(await store.increment(key)).toMatchObject({ totalHits: 1 });
    await store.resetAll();
    expect(await store.get('')).toBeUndefined();
  });

  it('fails a request that a full store cannot count, unless passOnStoreError is set', async () => {
    const db = newClient().withPrefix('filler/');
    onTestFinished(async () => {
      await db.removePrefix('', { all: true });
    });
    for (let bytes = 2 ** 19; bytes >= 64; bytes /= 2) {
      await db.set(String(bytes), 'x'.repeat(bytes)).catch(() => undefined);
    }
    const complaints = vi.spyOn(console, 'error').mockReturnValue();
    onTestFinished(() => complaints.mockRestore());
    const urls = [await replica('full/', {}), await replica('full/', { passOnStoreError: true })];
    expect(await statusCounts(urls, 1)).toEqual({ 507: 1, 200: 1 });
  });
});

describe('@nestjs/throttler', () => {
  async function replica(...throttlers: ThrottlerOptions[]): Promise<string> {
    @Controller()
    class Hello {
      @Get()
      hello() {
        return 'hello';
      }
    }
    @Module({
      imports: [ThrottlerModule.forRoot({ throttlers, storage: throttlerStorage(newClient()) })],
      controllers: [Hello],
      providers: [{ provide: APP_GUARD, useClass: ThrottlerGuard }],
    })
    class App {}
    const app = await NestFactory.create(App, new FastifyAdapter(), { logger: false });
    onTestFinished(() => app.close());
    await app.listen(0, '127.0.0.1');
    return app.getUrl();
  }

  it('counts simultaneous hits at several replicas exactly, and then blocks', async () => {
    const throttler = { ttl: hourMs, limit: 15, blockDuration: 2 * hourMs };
    const urls = [await replica(throttler), await replica(throttler)];
    const { headers } = await fetch(urls[0]!);
    expect(['remaining', 'reset'].map((name) => headers.get(`x-ratelimit-${name}`))).toEqual([
      '14',
      '3600',
    ]);
    expect(await statusCounts(urls, 15)).toEqual({ 200: 14, 429: 16 });
    const refused = await fetch(urls[1]!);
    expect(Number(refused.headers.get('retry-after'))).toBeGreaterThan(3600);
  });

  it('counts from the start after a block, which further hits do not extend', async () => {
    const storage = throttlerStorage(newClient());
    const hit = () => storage.increment('key', hourMs, 1, 50, 'short');
    await hit();
    expect(await hit()).toMatchObject({ isBlocked: true, totalHits: 2, timeToBlockExpire: 1 });
    const first = await until('the block ends', async () => {
      const record = await hit();
      return record.isBlocked ? null : record;
    });
    expect(first).toMatchObject({ totalHits: 1, timeToExpire: 3600 });
  });

  it('refuses until the window ends if blockDuration is 0', async () => {
    const storage = throttlerStorage(newClient());
    const hit = () => storage.increment(oddKeys.join(), hourMs, 1, 0, 'default');
    await hit();
    expect((await hit()).timeToBlockExpire).toBeGreaterThan(3000);
  });
});

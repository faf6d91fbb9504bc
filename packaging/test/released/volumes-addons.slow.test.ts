import { promisify } from 'node:util';
import type * as BullMq from '@quorate/bullmq';
import type * as Stores from '@quorate/stores';
import { eventually, root, temporaryFolder, until } from '@quorate/test-kit';
import { all } from '@quorate/test-kit/promises';
import type * as Topic from '@quorate/topic';
import { Queue, QueueEvents, Worker } from 'bullmq';
import session from 'express-session';
import { Keyv } from 'keyv';
import { afterAll, beforeAll, describe, expect, it, onTestFinished, vi } from 'vitest';
import { bullJobId, bullOptions, messagesOf, storeKeys } from './volumes/addons.mjs';
import { places, startApplication, ttlMs } from './volumes/application.mjs';
import { isSince, releasesSince, unpack } from './volumes/archives.mjs';

/** Comparing large messages item by item would take seconds. */
const shown = (data: unknown) =>
  data instanceof Uint8Array
    ? `${data.constructor.name} ${Buffer.from(data).toString('base64')}`
    : JSON.stringify(data);

// The releases from 0.7 to 0.15 write the same keys as 0.6.
describe.each(['0.3', '0.4', '0.5', '0.6', ...releasesSince('0.16')])(
  'in a volume of %s',
  (version) => {
    const volumeDir = temporaryFolder(afterAll);
    let opened: Awaited<ReturnType<typeof startApplication>>;
    beforeAll(async () => {
      opened = await startApplication(root, unpack(`addons/${version}`, volumeDir));
    });
    afterAll(() => opened.app.close());

    it('a topic continues from a stored cursor, with each kind of message', async () => {
      const { db } = opened.app;
      const news = (opened.load('quorate/topic') as typeof Topic).topic(db, 'news');
      await news.publish('last');
      const received: string[] = [];
      for await (const event of news.subscribe({ after: (await db.get('cursor'))! })) {
        received.push(event.type === 'message' ? shown(event.data) : event.type);
        if (received.at(-1) === shown('last')) break;
      }
      // Before 0.5, nothing marks the JSON of a Buffer, so it arrives as that JSON.
      const stored = messagesOf(version).map(
        isSince('0.5', version) ? shown : (one) => JSON.stringify(one),
      );
      expect(received).toEqual([...stored, shown('last')]);
    });

    it('a queue keeps its jobs in each state, and runs them', async () => {
      const jobs = opened.mail();
      expect(await jobs.counts()).toEqual({ waiting: 1, delayed: 2, running: 1, failed: 1 });
      expect(await all(jobs.failed())).toMatchObject([{ data: 'failed', error: 'no route' }]);
      await jobs.retry('failed');
      for (const id of ['retried', 'delayed']) await jobs.replace(id, id);
      const runs: string[] = [];
      const stop = new AbortController();
      const working = jobs.work(({ data, attempt }) => runs.push(`${String(data)} ${attempt}`), {
        signal: stop.signal,
        // It reports the job whose worker is gone.
        onError: () => undefined,
      });
      await until('all jobs have run', () => runs.length === 5);
      stop.abort();
      await working;
      expect(runs.sort()).toEqual(['delayed 1', 'failed 1', 'retried 2', 'running 2', 'waiting 1']);
    });

    it.each(storeKeys)('Keyv, logins and both limiters find their keys (%#)', async (key) => {
      const { db } = opened.app;
      const stores = opened.load('quorate/stores') as typeof Stores;
      expect(await new Keyv(stores.keyvStore(db)).get(key)).toBe('tea');
      const logins = stores.sessionStore(db, session);
      // From 0.17, a login has a deadline, which has passed since the volume was recorded.
      const beforeRecording = vi.spyOn(Date, 'now').mockReturnValue(Date.parse('2027-01-01'));
      const login = await promisify(logins.get.bind(logins))(key);
      beforeRecording.mockRestore();
      expect(login).toMatchObject({ user: 'ann' });
      const limiter = stores.rateLimitStore(db);
      limiter.init({ windowMs: ttlMs, limit: 5 });
      expect([
        await limiter.increment(key),
        await stores.throttlerStorage(db).increment(key, ttlMs, 5, ttlMs, 'default'),
      ]).toMatchObject([{ totalHits: 2 }, { totalHits: 2 }]);
    });

    it('typed state has only the change whose fence held', async () => {
      expect(await opened.stock.read((state) => state)).toEqual({ fenced: 1 });
    });

    it.runIf(isSince('0.4', version))(
      'BullMQ keeps its jobs and events, and runs the jobs',
      async () => {
        const backend = (opened.load('quorate/bullmq') as typeof BullMq).createBackend(
          opened.app.db,
        );
        const queue = new Queue('reports', bullOptions, backend);
        onTestFinished(() => queue.close());
        const idOf = (name: string) => bullJobId(name, version);
        const states = ['completed', 'failed', 'active', 'waiting', 'prioritized', 'delayed'];
        expect(await Promise.all(states.map((name) => queue.getJobState(idOf(name))))).toEqual(
          states,
        );
        expect(await queue.getJobState(idOf('parent'))).toBe('waiting-children');
        expect(await queue.getJob(idOf('completed'))).toMatchObject({ returnvalue: { pages: 3 } });
        expect(await queue.getJobLogs(idOf('completed'))).toMatchObject({ logs: ['a line'] });
        const failed = (await queue.getJob(idOf('failed')))!;
        expect(failed).toMatchObject({ data: { name: 'failed' }, failedReason: 'no route' });
        expect(await queue.getJobSchedulers()).toMatchObject([
          { key: 'yearly', pattern: '0 0 1 1 *' },
        ]);

        await (await queue.getJob(idOf('active')))!.moveToCompleted(
          { name: 'active' },
          'token',
          false,
        );
        await failed.retry();
        await (await queue.getJob(idOf('delayed')))!.promote();
        const worker = new Worker(
          'reports',
          ({ data }) => Promise.resolve(data),
          bullOptions,
          backend,
        );
        onTestFinished(() => worker.close());
        const events = new QueueEvents('reports', { ...bullOptions, lastEventId: '0' }, backend);
        onTestFinished(() => events.close());
        const results: Record<string, unknown> = {};
        events.on('completed', ({ jobId, returnvalue }) => void (results[jobId] = returnvalue));
        const named = Object.fromEntries(
          [...states, 'parent', 'child'].map((name) => [idOf(name), { name }]),
        );
        await eventually(() =>
          expect(results).toEqual({ ...named, [idOf('completed')]: { pages: 3 } }),
        );
      },
    );

    it.runIf(isSince('0.5', version))('prefix limits reject what they rejected', async () => {
      const { db } = opened.app;
      for (const prefix of ['option', ...places]) expect(await db.count(`${prefix}/`)).toBe(0);
      for (const place of places) {
        const write = db.set(`${place}/large`, 'x'.repeat(2000));
        await expect(write).rejects.toMatchObject({ code: 'quota-exceeded' });
      }
    });
  },
);

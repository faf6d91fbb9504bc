import type { Client } from '@quorate/client';
import { until } from '@quorate/test-kit';
import { oneNode } from '@quorate/test-kit/clusters/one-node';
import { all, never } from '@quorate/test-kit/promises';
import { describe, expect, it, onTestFinished } from 'vitest';
import { type Job, queue } from './index.js';
import { count, hasCounts, startWorker } from './test/workers.js';

const newClient = oneNode({ QUORATE_QUOTA: '1MiB' });
const root = 'queues/q/';
const refusal = { code: 'quota-exceeded', outcome: 'not-applied' };
const fail = () => Promise.reject(new Error('x'.repeat(999)));

/** The tests share one quota, so each removes its keys. */
function open() {
  const db = newClient();
  onTestFinished(async () => {
    await db.removePrefix('', { all: true });
  });
  return { db, jobs: queue<boolean>(db, 'q') };
}

async function fillStore(db: Client): Promise<void> {
  for (let size = 2 ** 19; size >= 1; size /= 2) {
    await db.set('filler', ((await db.get('filler')) ?? '') + 'x'.repeat(size)).catch(() => null);
  }
}

describe.each([
  ['a full store', fillStore],
  ['a full prefix', async (db: Client) => db.setLimit(root, (await db.usage(root)).usedBytes)],
  ['a prefix that is above its limit', (db: Client) => db.setLimit(root, 0)],
])('in %s', (_, fill) => {
  it('new jobs are refused, and a new worker still finishes, repeats and fails the waiting jobs', async () => {
    const { db, jobs } = open();
    await jobs.add(false, { id: 'fails' });
    await jobs.add(true, { id: 'works', delayMs: 200 });
    await fill(db);
    await expect(jobs.add(true)).rejects.toMatchObject(refusal);
    const handle = ({ data }: Job<boolean>) => (data ? undefined : fail());
    startWorker(jobs, handle, { attempts: 2, retryMs: 1 });
    await hasCounts(jobs, { failed: 1 });
    expect(await all(jobs.failed())).toMatchObject([{ id: 'fails', attempts: 2, error: '' }]);
  });

  it('a worker that stops gives its job back', async () => {
    const { db, jobs } = open();
    await jobs.add(true);
    await fill(db);
    const { stop } = startWorker(jobs, never);
    await hasCounts(jobs, { running: 1 });
    await stop();
    await hasCounts(jobs, { waiting: 1 });
  });

  it('the job of a dead worker goes to another worker', async () => {
    const { db, jobs } = open();
    const keys = { 'jobs/a': 'true', 'running/0123456789abcdef/0001/a': '', bell: '0'.repeat(16) };
    for (const [key, value] of Object.entries(keys)) await db.set(`${root}v1/${key}`, value);
    await fill(db);
    const { seen } = startWorker(jobs, () => undefined);
    await until('the job to finish', async () => (await jobs.get('a')) === null);
    expect(seen).toMatchObject([{ id: 'a', attempt: 2 }]);
  });

  it('jobs can be replaced, cancelled and removed, and failed jobs expire', async () => {
    const { db, jobs } = open();
    for (const id of ['removed', 'expires']) await jobs.add(false, { id });
    const { stop } = startWorker(jobs, fail, { attempts: 1 });
    await hasCounts(jobs, { failed: 2 });
    await stop();
    await jobs.add(true, { id: 'cancelled' });
    await fill(db);
    expect(await jobs.replace('cancelled', true, { delayMs: 60_000 })).toBe(true);
    expect([await jobs.cancel('cancelled'), await jobs.remove('removed')]).toEqual([true, true]);
    await fill(db);
    startWorker(jobs, never, { keepFailedMs: 0 });
    await until('only the notification key is left', async () => (await db.count(root)) === 1);
  });
});

it("a queue's full prefix fails no simultaneous add to another queue, and no write of a job to other keys", async () => {
  const { db, jobs } = open();
  await jobs.add(true);
  await db.setLimit(root, 0);
  const other = queue(db, 'other');
  expect(await Promise.allSettled([other.add(1), jobs.add(true), other.add(2)])).toMatchObject([
    { value: { added: true } },
    { reason: { ...refusal, prefix: db.prefix + root } },
    { value: { added: true } },
  ]);
  startWorker(jobs, () => count('done'));
  await until('the job to finish', async () => (await db.get('done')) === '1');
  await hasCounts(other, { waiting: 2 });
});

it('a job whose writes go to a full prefix uses its attempts, and the jobs beside it finish', async () => {
  const { db, jobs } = open();
  await Promise.all([true, false, true].map((data) => jobs.add(data)));
  await db.setLimit('full/', 0);
  const handle = ({ data }: Job<boolean>) => count(data ? 'done' : 'full/done');
  const { errors } = startWorker(jobs, handle, { concurrency: 3, attempts: 2 });
  await until('both attempts to fail', () => errors.length === 2);
  await hasCounts(jobs, { failed: 1 });
  expect(errors).toMatchObject([refusal, refusal]);
  expect(await db.get('done')).toBe('2');
});

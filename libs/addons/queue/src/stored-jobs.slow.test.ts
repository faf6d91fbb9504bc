import { hostname } from 'node:os';
import { oneNode } from '@quorate/test-kit/clusters/one-node';
import { all, never } from '@quorate/test-kit/promises';
import { expect, it, vi } from 'vitest';
import { queue } from './index.js';
import { count, hasCounts, startWorker } from './test/workers.js';

const newClient = oneNode();
const day = 24 * 60 * 60 * 1000;
const fail = () => Promise.reject(new Error('no route'));

it('reads and lists a job in each state, with its last error and the process that runs it', async () => {
  const db = newClient();
  const jobs = queue(db, 'q');
  const isStored = async (state: 'waiting' | 'delayed' | 'running' | 'failed', fields: object) => {
    await hasCounts(jobs, { [state]: 1 });
    const job = await jobs.get('a/1');
    expect(job).toMatchObject({ id: 'a/1', state, ...fields });
    expect(await all(jobs.list(state))).toEqual([job]);
    return job!;
  };
  await jobs.add(1, { id: 'a/1' });
  await isStored('waiting', { data: 1, attempts: 0 });
  expect(await jobs.get(1)).toBeNull();

  const hanging = startWorker(jobs, never);
  const { lock } = await isStored('running', { attempts: 1 });
  expect(JSON.parse((await db.holder(lock!))!.value)).toEqual({
    host: hostname(),
    pid: process.pid,
  });
  expect([await jobs.cancel('a/1'), await jobs.replace('a/1', 2)]).toEqual([false, false]);
  await hanging.stop();

  startWorker(jobs, fail, { attempts: 2, retryMs: 3_600_000 });
  const { dueAt } = await isStored('delayed', { attempts: 1, error: 'no route' });
  expect(dueAt).toBeGreaterThan(Date.now());
  expect([await jobs.remove('a/1'), await jobs.replace('a/1', 2)]).toEqual([false, true]);
  await isStored('failed', { data: 2, attempts: 2, error: 'no route' });
  expect(await jobs.cancel('a/1')).toBe(false);
});

it('cancels a job with a random id without a search, and leaves none of its keys', async () => {
  const db = newClient();
  const jobs = queue(db, 'q');
  const list = vi.spyOn(db, 'list');
  for (const delayMs of [0, day]) {
    const { id } = await jobs.add(1, { delayMs });
    expect(await jobs.get(id)).toMatchObject({ id });
    expect([await jobs.cancel(id), await jobs.cancel(id)]).toEqual([true, false]);
  }
  expect([list.mock.calls, await db.count()]).toEqual([[], 1]);
});

it('either cancels or runs each job, and keeps one job after simultaneous replacements', async () => {
  const db = newClient();
  const jobs = queue(db, 'q');
  const ids = Array.from({ length: 60 }, (_, i) => i);
  await Promise.all(ids.map((id) => jobs.add(id, { id, delayMs: 0 })));
  expect(await all(jobs.list('waiting', { limit: 40 }))).toHaveLength(40);
  await Promise.all([1, 2, 3, 4].map((data) => jobs.replace(0, data, { delayMs: data * day })));
  await hasCounts(jobs, { waiting: 59, delayed: 1 });
  const { seen } = startWorker(jobs, () => count('done'), { concurrency: 2 });
  let cancelled = 0;
  for (const id of ids.toReversed()) cancelled += Number(await jobs.cancel(id));
  await hasCounts(jobs);
  expect([seen.length, Number(await db.get('done'))]).toEqual([60 - cancelled, 60 - cancelled]);
});

it('frees the id of a failed job whose failure was deleted', async () => {
  const db = newClient();
  const jobs = queue(db, 'q');
  await Promise.all([1, 2, 3].map((id) => jobs.add(0, { id })));
  const { stop } = startWorker(jobs, fail, { attempts: 1 });
  await hasCounts(jobs, { failed: 3 });
  await stop();
  await db.removePrefix('queues/q/v1/failed/');
  const results = await Promise.all([jobs.add(1, { id: 1 }), jobs.add(1, { id: 1 })]);
  expect(results.filter(({ added }) => added)).toHaveLength(1);
  expect([await jobs.retry(2), await jobs.remove(3)]).toEqual([true, true]);
  expect(await all(jobs.list('waiting'))).toMatchObject([{ data: 1 }, { data: 0 }]);
});

it('removes the jobs that failed more than keepFailedMs ago', async () => {
  const db = newClient();
  const jobs = queue(db, 'q');
  for (const days of [1, 3]) {
    await db.setJson(`queues/q/v1/jobs/${days}`, days);
    await db.setJson(`queues/q/v1/failed/${days}`, [Date.now() - days * day, 1, '']);
  }
  startWorker(jobs, never, { keepFailedMs: 2 * day });
  await hasCounts(jobs, { failed: 1 });
  expect([await jobs.get(1), await jobs.get(3)]).toMatchObject([{ state: 'failed' }, null]);
});

it('lets simultaneous calls share a search for their jobs', async () => {
  const db = newClient();
  const ids = Array.from({ length: 50 }, (_, i) => `job-${i}`);
  await Promise.all(ids.map((id) => queue(db, 'q').add(id, { id, delayMs: day })));
  const lists = vi.spyOn(db, 'list');
  const found = await Promise.all(ids.map((id) => queue(db, 'q').get(id)));
  expect(found.map((job) => job?.data)).toEqual(ids);
  expect(lists.mock.calls.length).toBeLessThan(10);
});

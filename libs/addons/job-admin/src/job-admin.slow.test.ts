import { newProcess } from '@quorate/bullmq/test/in-process';
import { type Client, connect } from '@quorate/client';
import { queue } from '@quorate/queue';
import { hasCounts, startWorker } from '@quorate/queue/test/workers';
import { eventually } from '@quorate/test-kit';
import { Cluster } from '@quorate/test-kit/clusters/cluster';
import { HostedNode } from '@quorate/test-kit/clusters/hosted-node';
import { oneNode } from '@quorate/test-kit/clusters/one-node';
import { all, gate, never } from '@quorate/test-kit/promises';
import { beforeAll, describe, expect, it, onTestFinished, vi } from 'vitest';
import { findQueues, ManagedQueue, queueMetrics, readRows } from './index.js';

const day = 24 * 60 * 60 * 1000;
const fail = () => Promise.reject(new Error('no route'));
const times = <T>(length: number, call: (i: number) => Promise<T>) =>
  Promise.all(Array.from({ length }, (_, i) => call(i)));
const rowsOf = async (db: Client) => readRows(db, (await findQueues(db, [''])).queues);
const embedded = oneNode();
let root: Client;
const connected = () => root.withPrefix(`${crypto.randomUUID()}/`);

beforeAll(async () => {
  const cluster = await Cluster.start(HostedNode, 1);
  root = connect(cluster.nodes[0]!.url);
  return () => root.close().then(() => cluster[Symbol.asyncDispose]());
});

describe.each([
  ['connected', connected],
  ['embedded', embedded],
])('a client that is %s', (_, newClient) => {
  it('finds the queues of both kinds under any prefix, without reading all their keys', async () => {
    const db = newClient();
    const mail = queue(db.withPrefix('a:'), 'mail');
    await times(500, (i) => mail.add(i));
    startWorker(mail, never);
    const bull = newProcess(db, 'b/c');
    const { timestamp } = await bull.queue.add('job', 1, { delay: day });
    bull.work(never);
    await eventually(async () =>
      expect(await rowsOf(db)).toMatchObject([
        { kind: 'quorate', prefix: 'a:', name: 'mail', waiting: 499, running: 1, workers: 1 },
        { prefix: 'app/', name: 'bull:b/c', delayed: 1, workers: 1, firstDueAt: timestamp + day },
      ]),
    );
    const requests = vi.spyOn(db, 'request');
    await findQueues(db, ['']);
    expect(requests.mock.calls.length).toBeLessThan(4);
  });

  it('says that it has found only the first 200 queues', async () => {
    const db = newClient();
    await times(201, (i) => queue(db, `q${i}`).add(i));
    expect(await findQueues(db, [''])).toMatchObject({
      isComplete: false,
      queues: { length: 200 },
    });
  });

  it('gives gauges with escaped labels, and does not search for each call', async () => {
    const db = newClient();
    const jobs = queue(db, 'a"\\\n');
    await jobs.add(1, { delayMs: day });
    const labels = String.raw`kind="quorate",prefix="${db.prefix}",queue="a\"\\\n"`;
    const clock = vi.spyOn(performance, 'now').mockReturnValue(performance.now());
    onTestFinished(() => clock.mockRestore());
    expect(await queueMetrics(db)).toContain(`\nquorate_queue_oldest_due_seconds{${labels}} 0\n`);
    await Promise.all([jobs.add(2), queue(db, 'later').add(3)]);
    const text = await queueMetrics(db);
    expect(text).toContain(`\nquorate_queue_jobs{${labels},state="waiting"} 1\n`);
    expect(text).not.toContain('later');
    clock.mockRestore();
    await eventually(async () => expect(await queueMetrics(db)).toContain('later'));
  });
});

it.each([{}, { lifo: true }, { priority: 5 }])(
  'finds the oldest due job of BullMQ behind newer jobs, with the options %o',
  async (options) => {
    const db = embedded();
    const bull = newProcess(db).queue;
    const { timestamp } = await bull.add('old', 1, options);
    const time = (await rowsOf(db))[0]!.firstDueAt!;
    expect(time).toBeGreaterThanOrEqual(timestamp);
    await eventually(() => expect(Date.now()).toBeGreaterThan(time));
    for (const newer of [{ lifo: true }, { priority: 1 }]) await bull.add('new', 1, newer);
    expect(await rowsOf(db)).toMatchObject([{ waiting: 3, firstDueAt: time }]);
  },
);

it('pages through stalled and delayed jobs, also if their data is no JSON', async () => {
  const db = embedded();
  await times(25, (i) => queue(db, 'q').add(i, { delayMs: day }));
  await times(25, (i) => db.set(`queues/q/v1/stalled/1/0001/${i}`, ''));
  await times(25, (i) => db.set(`queues/q/v1/jobs/${i}`, '{'));
  const managed = new ManagedQueue(db, { prefix: '', name: 'q' });
  const ids: string[] = [];
  for (let after: string | null = ''; after !== null && ids.length <= 50;) {
    const { items, next } = await managed.page('delayed', after);
    ids.push(...items.map(({ id }) => id));
    after = next;
  }
  expect([ids.length, new Set(ids).size]).toEqual([50, 50]);
});

it('removes all failed jobs, except those that fail meanwhile', async () => {
  const db = embedded();
  const jobs = queue(db, 'q');
  await times(1001, (id) => jobs.add(0, { id }));
  startWorker(jobs, fail, { attempts: 1, concurrency: 100 });
  await hasCounts(jobs, { failed: 1001 });
  const steps = new ManagedQueue(db, { prefix: '', name: 'q' }).changeFailed('remove');
  await steps.next();
  await jobs.add(0, { id: 'late' });
  await hasCounts(jobs, { failed: 902 });
  expect((await all(steps)).at(-1)).toBe(1001);
  expect(await all(jobs.failed())).toMatchObject([{ id: 'late' }]);
});

it('keeps the row of a running job that ends while its page is read', async () => {
  const db = embedded();
  const jobs = queue(db, 'q');
  await jobs.add(1, { id: 'a' });
  const end = gate();
  startWorker(jobs, () => end.opened);
  await hasCounts(jobs, { running: 1 });
  const getEntry = db.getEntry.bind(db);
  vi.spyOn(db, 'getEntry').mockImplementationOnce(async (...args) => {
    end.open();
    await hasCounts(jobs, {});
    return getEntry(...args);
  });
  const { items } = await new ManagedQueue(db, { prefix: '', name: 'q' }).page('running');
  expect(items).toMatchObject([{ id: 'a', state: 'running', attempts: 1, hasEnded: true }]);
});

it('finds a job by its id, also if its data is no JSON or its ticket was deleted', async () => {
  const db = embedded();
  const managed = new ManagedQueue(db, { prefix: '', name: 'q' });
  await queue(db, 'q').add(1, { id: 'a/b', delayMs: day });
  await db.set('queues/q/v1/jobs/damaged', '{');
  expect(await Promise.all(['a/b', 'damaged', 'a'].map((id) => managed.find(id)))).toMatchObject([
    { id: 'a/b', state: 'delayed', data: 1 },
    { id: 'damaged', state: 'failed', data: '{' },
    null,
  ]);
});

it('says whether a queue of BullMQ is paused', async () => {
  const db = embedded();
  const bull = newProcess(db).queue;
  const isPaused = async () => (await rowsOf(db)).map((row) => row.isPaused);
  await bull.pause();
  expect(await isPaused()).toEqual([true]);
  await bull.resume();
  expect(await isPaused()).toEqual([undefined]);
});

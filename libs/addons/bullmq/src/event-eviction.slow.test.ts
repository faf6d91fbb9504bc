import type { Client } from '@quorate/client';
import { eventually } from '@quorate/test-kit';
import { all } from '@quorate/test-kit/promises';
import { QueueEvents } from 'bullmq';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { jobs, newProcess, noAnswer } from './test/in-process.js';
import { fill, quotaBytes, smallStore } from './test/small-store.js';

const eventBytes = 10_000;
const text = 'x'.repeat(eventBytes);

/** Writes large events, and leaves the queue idle, without a job. Its process ends when the returned producer closes. */
async function writeEvents(db: Client, name: string, count: number) {
  const { queue, flows } = newProcess(db, name);
  for (let i = 0; i < count; i++) await queue.getBackend().publishEvent({ event: 'e', text }, 1e4);
  await queue.close();
  return flows;
}

async function eventCounts(db: Client, ...names: string[]): Promise<number[]> {
  return Promise.all(names.map((name) => db.count(`app/bullmq/v1/queues/bull:${name}/events/`)));
}

async function usedShare(db: Client): Promise<number> {
  return (await db.limits()).quota.usedBytes / quotaBytes;
}

describe("BullMQ's events", () => {
  it('stay while the store is at most two thirds full', async () => {
    const db = await smallStore();
    await writeEvents(db, 'a', 59);
    await newProcess(db).queue.clean(0, 0);
    expect(await usedShare(db)).toBeGreaterThan(0.6);
    expect(await eventCounts(db, 'a')).toEqual([59]);
  });

  it('do not fill the store with twelve queues that keep no job', async () => {
    const db = await smallStore();
    for (let i = 0; i < 12; i++) {
      const { queue, work, hasCounts } = newProcess(db, `q${i}`);
      await queue.addBulk(jobs(20, { removeOnComplete: true }));
      const worker = work(() => Promise.resolve(text));
      await hasCounts({ waiting: 0, active: 0 });
      await Promise.all([worker.close(), queue.close()]);
      expect(await usedShare(db)).toBeLessThan(0.75);
    }
    expect(await eventCounts(db, 'q0', 'q11')).toEqual([0, expect.toSatisfy((n) => n >= 20)]);
  });

  it('of idle queues give way to other data, oldest first, while a process writes nothing', async () => {
    const db = await smallStore();
    // Processes that check at the same moment would each remove the whole excess.
    await (await writeEvents(db, 'z', 20)).close();
    await (await writeEvents(db, 'a', 30)).close();
    await newProcess(db).queue.clean(0, 0);
    await db.set('logins', ' '.repeat(230_000));
    await eventually(async () => expect(await usedShare(db)).toBeLessThanOrEqual(2 / 3));
    expect(await usedShare(db)).toBeGreaterThan(2 / 3 - 0.02);
    expect(await eventCounts(db, 'z', 'a')).toEqual([expect.toSatisfy((n) => n < 12), 30]);
  });

  it('keep a twentieth of the room together, which is then not listed at each check', async () => {
    const db = await smallStore();
    for (const name of ['a', 'b']) await writeEvents(db, name, 20);
    await fill(db);
    const { queue, db: own } = newProcess(db);
    await queue.add('job', 0);
    await queue.clean(0, 0);
    const kept = Math.ceil(quotaBytes / 20 / eventBytes);
    expect(await eventCounts(db, 'a', 'b')).toEqual([0, kept]);
    expect(await db.getJson('app/bullmq/v1/queues/bull:a/events-weight')).toBe(0);

    const [list, limits] = [vi.spyOn(own, 'list'), vi.spyOn(own, 'limits')];
    await eventually(() => expect(limits.mock.calls.length).toBeGreaterThan(2));
    expect(list).not.toHaveBeenCalled();
  });

  it.each([
    ['app/bullmq/', 0],
    ['app/bullmq/v1/queues/bull:b/', 10],
  ])('give way under the limited prefix %s', async (prefix, keptOfOtherQueue) => {
    const db = await smallStore();
    await db.setLimit(prefix, 300_000);
    await writeEvents(db, 'a', 10);
    await writeEvents(db, 'b', 60);
    await newProcess(db, 'b').queue.clean(0, 0);
    expect((await db.limits()).items[0]?.usedBytes).toBeLessThanOrEqual(200_000);
    expect(await eventCounts(db, 'a', 'b')).toEqual([
      keptOfOtherQueue,
      expect.toSatisfy((n) => n > 10),
    ]);
  });
});

it('a listener that has missed removed events learns that, and waitUntilFinished ends', async () => {
  const db = await smallStore();
  const { queue, work, backend, db: own } = newProcess(db);
  const added = await queue.addBulk(
    [{}, {}, { removeOnComplete: true }, {}].map((opts) => ({ name: 'job', data: 0, opts })),
  );
  const [first] = await all(own.list('bullmq/v1/queues/bull:q/events/'));
  const lastEventId = `${first!.index}-0`;
  const events = new QueueEvents('q', { connection: {}, lastEventId, autorun: false }, backend);
  onTestFinished(() => events.close());
  const errors: Error[] = [];
  const failed = vi.fn<() => void>();
  events.on('error', (error) => errors.push(error)).on('failed', failed);
  const reads = vi.spyOn(queue.getBackend(), 'isFinished');
  const outcomes = Promise.allSettled(added.map((job) => job.waitUntilFinished(events)));
  await eventually(() => expect(reads).toHaveResolvedTimes(4));

  const worker = work(null);
  await (await worker.getNextJob('a')).moveToCompleted({ sent: true }, 'a', false);
  await (await worker.getNextJob('a')).moveToFailed(new Error('Broken.'), 'a', false);
  await (await worker.getNextJob('a')).moveToCompleted('gone', 'a', false);
  await writeEvents(db, 'other', 80);
  expect(await eventCounts(db, 'q')).toEqual([0]);
  void events.run();
  await eventually(() => expect(errors).toMatchObject([{ code: 'history-missing' }]));
  await (await worker.getNextJob('a')).moveToCompleted('later', 'a', false);
  expect(await outcomes).toMatchObject([
    { value: { sent: true } },
    { reason: { message: 'Broken.' } },
    { reason: { message: expect.stringContaining('may have completed') as string } },
    { value: 'later' },
  ]);
  expect(failed).not.toHaveBeenCalled();
});

it('a listener that resumes learns of the events that a full store did not keep, also right after another error', async () => {
  const db = await smallStore();
  const { queue, work, backend, hasCounts, completions, db: own } = newProcess(db);
  const seen = await completions();
  await queue.addBulk(jobs(4));
  const worker = work(null);
  const finish = async () => (await worker.getNextJob('a')).moveToCompleted('', 'a', false);
  await finish();
  await fill(db);
  await finish();
  await db.removePrefix('filler/');
  newProcess(db).work(() => Promise.resolve());
  await hasCounts({ completed: 4 });
  await eventually(() => expect(seen).toHaveLength(4));

  const errorsAfter = async (lastEventId: string) => {
    vi.spyOn(own, 'watch').mockImplementationOnce(() => {
      throw noAnswer;
    });
    const events = new QueueEvents('q', { connection: {}, lastEventId }, backend);
    onTestFinished(() => events.close());
    const errors: Error[] = [];
    events.on('error', (error) => errors.push(error));
    await new Promise((resolve) => events.once('completed', resolve));
    return errors;
  };
  expect(await errorsAfter(seen[0]![1])).toMatchObject([noAnswer, { code: 'history-missing' }]);
  expect(await errorsAfter(seen[2]![1])).toEqual([noAnswer]);
});

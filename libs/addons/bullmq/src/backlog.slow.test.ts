import type { Client } from '@quorate/client';
import { eventually } from '@quorate/test-kit';
import { oneNode } from '@quorate/test-kit/clusters/one-node';
import type { JobsOptions, Processor, Queue } from 'bullmq';
import { describe, expect, it } from 'vitest';
import { createBackend } from './index.js';
import { jobs, newProcess } from './test/in-process.js';
import { fill, smallStore } from './test/small-store.js';

const newClient = oneNode();
const folder = 'app/bullmq/v1/queues/bull:q/';
const limitBytes = 1024 * 1024;
const text = (length: number) => 'x'.repeat(length);

/** Adds jobs until one is refused, and returns their number. */
async function addBacklog(
  queue: Pick<Queue, 'add'>,
  dataLength: number,
  opts?: JobsOptions,
): Promise<number> {
  let count = 0;
  const add = async () => {
    for (; ; count++) await queue.add('job', text(dataLength), opts);
  };
  await expect(add()).rejects.toMatchObject({ code: 'quota-exceeded', outcome: 'not-applied' });
  return count;
}

async function usedShare(db: Client, prefix: string): Promise<number> {
  return (await db.limits(prefix)).items[0]!.usedBytes / limitBytes;
}

describe.each(['app/bullmq/', folder])('a backlog under the limited prefix %s', (prefix) => {
  async function limited() {
    const root = newClient();
    await root.setLimit(prefix, limitBytes);
    return { root, ...newProcess(root) };
  }

  it('leaves an eighth for workers, also if jobs come at once, in bulks or from a new process', async () => {
    const { root, queue } = await limited();
    const bulk = jobs(100).map((job) => ({ ...job, data: text(8000) }));
    await queue.add('job', text(50_000));
    await expect(queue.addBulk(bulk)).rejects.toMatchObject({ prefix: root.prefix + prefix });
    await Promise.allSettled(jobs(120).map(() => queue.add('job', text(10_000))));
    await expect(newProcess(root).queue.add('job', text(50_000))).rejects.toMatchObject({
      prefix: root.prefix + prefix,
      message: expect.stringContaining(`quorate limit set ${root.prefix}${prefix} SIZE`) as string,
    });
    expect(await usedShare(root, prefix)).toBeGreaterThan(0.8);
    expect(await usedShare(root, prefix)).toBeLessThan(0.88);

    await root.setLimit(prefix, 2 * limitBytes);
    await queue.add('job', text(50_000));
  });

  it('is finished although its results and logs exceed the space, with `removeJobsWhenFull`', async () => {
    const { root, queue, hasCounts } = await limited();
    const { work } = newProcess(root, 'q', (db) => createBackend(db, { removeJobsWhenFull: true }));
    const count = await addBacklog(queue, 10_000, { removeOnComplete: 1000 });
    let completed = 0;
    const processor: Processor = async (job) => {
      await job.log(text(5000));
      return text(10_000);
    };
    work(processor, { concurrency: 4 }).on('completed', () => completed++);
    await hasCounts({ waiting: 0, active: 0, failed: 0 });
    await eventually(() => expect(completed).toBe(count));
    const kept = await queue.getCompleted();
    expect(kept.length).toBeGreaterThan(20);
    expect(kept[0]?.returnvalue).toBe(text(10_000));
    expect((await queue.getJobLogs(kept[0]!.id!)).logs).toEqual([text(5000)]);
  });
});

describe('a BullMQ worker without room', () => {
  it('removes no job of its queue if the queue of a parent is full', async () => {
    const root = newClient();
    const { queue, flows, work, errors, hasCounts } = newProcess(root, 'children');
    await queue.add('job', 0);
    await flows.add({
      name: 'parent',
      queueName: 'q',
      children: [{ name: 'child', queueName: 'children' }],
    });
    await root.setLimit(folder, 1000);
    work(() => Promise.resolve(text(100_000)), { removeOnComplete: { count: 10 } });
    await eventually(() => expect(errors[0]?.message).toContain('is waiting for space'));
    await hasCounts({ completed: 1, active: 1 });
  });

  it("stores the results of children in their parent's queue, which a backlog has filled", async () => {
    const root = newClient();
    await root.setLimit(folder, limitBytes);
    const children = newProcess(root, 'children');
    const child = { name: 'child', queueName: 'children' };
    await children.flows.add({
      name: 'parent',
      queueName: 'q',
      children: Array.from({ length: 10 }, () => child),
    });
    await addBacklog(newProcess(root).queue, 10_000);
    children.work(() => Promise.resolve(text(10_000)), { concurrency: 4 });
    await children.hasCounts({ completed: 10 });
  });

  const large = text(100_000);
  describe.each<[string, Processor]>([
    ['result', () => Promise.resolve(large)],
    ['log', (job) => job.log(large)],
    ['progress', (job) => job.updateProgress({ large })],
  ])('for a %s', (_, processor) => {
    it.each(['close', 'pause'] as const)('can %s, and gives the job back', async (stop) => {
      const db = await smallStore();
      const { queue, work, errors, hasCounts } = newProcess(db);
      const { id } = await queue.add('job', 0, { removeOnFail: true });
      await fill(db);
      const worker = work(processor);
      await eventually(() => expect(errors[0]?.message).toContain('is waiting for space'));
      await worker[stop]();
      expect(await queue.getJobCounts()).toMatchObject({ waiting: 1, active: 0 });

      await db.removePrefix('filler/');
      if (stop === 'pause') await worker.resume();
      else work(processor);
      await hasCounts({ completed: 1 });
      expect(await queue.getJob(id!)).toMatchObject({ attemptsMade: 1, stalledCounter: 0 });
    });
  });
});

import { until } from '@quorate/test-kit';
import { oneNode } from '@quorate/test-kit/clusters/one-node';
import { describe, expect, it } from 'vitest';
import { jobs, newProcess } from './test/in-process.js';

const newClient = oneNode();
const folder = 'app/bullmq/v1/queues/bull:q/';
const done = () => Promise.resolve('done');

describe.each(['app/bullmq/', 'app/bullmq/v1/queues/', folder])(
  'BullMQ under the full prefix %s',
  (prefix) => {
    /** The limit is set when the jobs are there, and far below their size. */
    async function overfull(count: number, opts = {}) {
      const root = newClient();
      const producer = newProcess(root);
      await producer.queue.addBulk(jobs(count, opts));
      await producer.queue.close();
      await root.setLimit(prefix, 1000);
      return { root, ...newProcess(root) };
    }

    it('completes, retries and fails all jobs, and announces them', async () => {
      const { work, hasCounts, completions } = await overfull(200, { attempts: 2 });
      const seen = await completions();
      work(
        async (job) => {
          await job.updateProgress(50);
          if (job.data % 2 === 1) throw new Error('The mail server is down.');
          return { sent: true };
        },
        { concurrency: 8 },
      );
      await hasCounts({ completed: 100, failed: 100 });
      await until('all completions are announced', () => seen.length === 100);
    });

    it('cleans, drains and obliterates', async () => {
      const { root, queue, keys } = await overfull(100);
      expect(await queue.clean(0, 0, 'failed')).toEqual([]);
      await queue.pause();
      expect(await queue.clean(0, 10, 'wait')).toHaveLength(10);
      await queue.drain();
      expect(await queue.count()).toBe(0);
      await newProcess(root).queue.obliterate();
      expect(await keys('queues/bull:q/')).toEqual([]);
    });

    it('refuses jobs while no worker runs, and accepts them again without a restart', async () => {
      const root = newClient();
      await root.setLimit(prefix, '256KiB');
      const { queue, work, hasCounts, keys } = newProcess(root);
      const refusal = {
        code: 'quota-exceeded',
        outcome: 'not-applied',
        prefix: root.prefix + prefix,
      };
      const addUntilRefused = async (add: () => Promise<unknown>) => {
        for (;;) await add();
      };
      await expect(addUntilRefused(() => queue.addBulk(jobs(100)))).rejects.toMatchObject(refusal);
      await expect(addUntilRefused(() => queue.add('job', 0))).rejects.toMatchObject(refusal);
      expect(await keys('batches/')).toEqual([]);
      await root.set('login', 'ann');

      work(done, { removeOnComplete: { count: 0 }, concurrency: 8 });
      await hasCounts({ waiting: 0, active: 0 });
      await queue.addBulk(jobs(100));
    });

    it('lets an application upsert its unchanged scheduler', async () => {
      const root = newClient();
      const upsert = () => newProcess(root).queue.upsertJobScheduler('report', { every: 60_000 });
      const { id } = await upsert();
      await root.setLimit(prefix, 0);
      await root.set('app/bullmq/v1/reserve', '');
      expect((await upsert()).id).toBe(id);
    });
  },
);

describe('a full folder of one BullMQ queue', () => {
  it('takes nothing from another queue, and gets the results of its children there', async () => {
    const root = newClient();
    const parents = newProcess(root);
    const children = newProcess(root, 'children');
    const child = { name: 'child', queueName: 'children' };
    await parents.flows.add({ name: 'parent', queueName: 'q', children: [child, child] });
    await parents.queue.addBulk(jobs(150));
    await root.setLimit(folder, 1000);
    newProcess(root).work(done);
    children.work(() => Promise.resolve('x'.repeat(1000)));
    await parents.hasCounts({ completed: 151 });

    await children.queue.add('job', 0);
    const seen = await children.completions('0');
    await until('the stored events of the other queue are read', () => seen.length === 3);
  });

  it('refuses simultaneous bulks that fit only alone', async () => {
    const root = newClient();
    await root.setLimit(folder, '256KiB');
    const { queue, keys } = newProcess(root);
    const results = await Promise.allSettled([1, 2, 3, 4, 5].map(() => queue.addBulk(jobs(200))));
    const added = results.filter(({ status }) => status === 'fulfilled');
    expect(added).not.toEqual([]);
    expect(await queue.count()).toBe(200 * added.length);
    expect(await keys('batches/')).toEqual([]);
  });
});

it('jobs with stack traces from earlier attempts can all fail in a full prefix', async () => {
  const root = newClient();
  const { queue, work, hasCounts } = newProcess(root);
  await queue.addBulk(jobs(200, { attempts: 2, backoff: 3_600_000 }));
  const fail = () => Promise.reject(new Error('The mail server is down.'));
  const first = work(fail, { concurrency: 8 });
  await hasCounts({ delayed: 200 });
  await first.close();
  await queue.promoteJobs();
  await root.setLimit(folder, 1000);
  newProcess(root).work(fail, { concurrency: 8 });
  await hasCounts({ failed: 200 });
});

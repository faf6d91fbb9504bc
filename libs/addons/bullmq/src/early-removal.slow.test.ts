import type { Client } from '@quorate/client';
import { eventually } from '@quorate/test-kit';
import { warnings } from '@quorate/test-kit/warnings';
import type { JobsOptions } from 'bullmq';
import { describe, expect, it, vi } from 'vitest';
import { createBackend } from './index.js';
import { intercept, newProcess, writes } from './test/in-process.js';
import { fill, smallStore } from './test/small-store.js';

const folder = 'app/bullmq/v1/queues/bull:q/';
const text = (length: number) => 'x'.repeat(length);

/** A queue in a store of 1 MiB. Each retained job takes 30 kB, and the result of the one waiting job will take 100 kB. */
async function retaining({ forever = 0, failed = 0, completed = 0, removeJobsWhenFull = false }) {
  const root = await smallStore();
  const process = newProcess(root, 'q', (db) => createBackend(db, { removeJobsWhenFull }));
  const { queue, work, hasCounts, errors } = process;
  const add = async (count: number, name: string, opts?: JobsOptions) => {
    for (let i = 0; i < count; i++) {
      await queue.add(name, text(15_000), { ...opts, jobId: `${name}-${i}` });
    }
  };
  await add(forever, 'forever', { removeOnComplete: false });
  await add(failed, 'failed');
  await add(completed, 'completed');
  const retention = { removeOnComplete: { age: 3600 }, removeOnFail: { count: 1000 } };
  const first = work(async (job) => {
    await job.log(text(15_000));
    if (job.name === 'failed') throw new Error('Broken.');
  }, retention);
  await hasCounts({ failed, completed: forever + completed });
  await first.close();
  await queue.trimEvents(0);
  await queue.add('large', 0, { jobId: 'large' });
  const runLarge = () => work(() => Promise.resolve(text(100_000)), retention);
  const waitsBecause = async (reason: string) => {
    runLarge();
    await eventually(() => expect(errors[0]?.message).toContain(reason));
  };
  return { ...process, root, runLarge, waitsBecause };
}

describe('a worker whose result does not fit', () => {
  it('removes no job although its own queue has filled the store, and goes on after `clean`', async () => {
    const { root, queue, waitsBecause, hasCounts } = await retaining({ completed: 23 });
    await fill(root, undefined, folder);
    await waitsBecause('Call clean');
    await hasCounts({ completed: 23, active: 1 });
    await queue.clean(0, 10, 'completed');
    await hasCounts({ completed: 14, active: 0 });
  });

  it.each(['', 'app/bullmq/'])('removes no job if another workload fills "%s"', async (prefix) => {
    const { root, waitsBecause, hasCounts } = await retaining({ failed: 4, completed: 16 });
    if (prefix) await root.setLimit(prefix, 900_000);
    await fill(root, undefined, prefix);
    await waitsBecause('removeJobsWhenFull: true');
    await hasCounts({ failed: 4, completed: 16, active: 1 });
    await root.removePrefix(`${prefix}filler/`);
    await hasCounts({ failed: 4, completed: 17 });
  });

  it('reports no error if another workload has just freed the space', async () => {
    const { root, db, errors, runLarge, hasCounts } = await retaining({ completed: 2 });
    await fill(root);
    let isRejected = false;
    intercept(db, (send, sent) =>
      send().catch((error: unknown) => {
        isRejected ||= writes(sent, 'set', '/completed/');
        throw error;
      }),
    );
    const limits = db.limits.bind(db);
    vi.spyOn(db, 'limits').mockImplementation(async (prefix, ...rest) => {
      if (isRejected && prefix?.endsWith('bull:q/')) await root.removePrefix('filler/');
      return limits(prefix, ...rest);
    });
    runLarge();
    await hasCounts({ completed: 3 });
    expect(errors).toEqual([]);
  });
});

describe('with `removeJobsWhenFull`', () => {
  const removeJobsWhenFull = true;

  it('a worker removes only the jobs that it needs, oldest first and failed ones last, and reports that', async () => {
    const texts = warnings();
    const { root, queue, hasCounts } = await retaining({ forever: 17, failed: 4, completed: 2 });
    const { usedBytes } = await root.usage('app/bullmq/');
    // Three and a half jobs lie above three quarters of this limit.
    await root.setLimit('app/bullmq/', Math.round((usedBytes - 110_000) / 0.75));
    newProcess(root, 'q', removing).work(null, {
      removeOnComplete: { age: 3600 },
      removeOnFail: { count: 1000 },
    });
    await hasCounts({ completed: 17, failed: 2 });
    expect(await queue.getFailed()).toMatchObject([{ id: 'failed-3' }, { id: 'failed-2' }]);
    expect(texts).toContainEqual(expect.stringContaining('removed 1 completed and 0 failed jobs'));
  });

  it('a worker waits if removing its jobs does not make the result fit', async () => {
    const { root, waitsBecause, hasCounts } = await retaining({ forever: 20, removeJobsWhenFull });
    await fill(root, undefined, folder);
    await waitsBecause('would not free enough');
    await hasCounts({ completed: 20, active: 1 });
  });

  it('a worker keeps jobs after usage has dropped just below a limit that was set too low, until it is raised', async () => {
    const { root, db, waitsBecause, hasCounts } = await retaining({
      completed: 15,
      removeJobsWhenFull,
    });
    await root.set(`${folder}filler`, text(30_000));
    const { usedBytes } = await root.usage('app/bullmq/');
    await root.setLimit('app/bullmq/', usedBytes - 10_000);
    const limits = db.limits.bind(db);
    // The space is freed just after the worker has first seen the limit, as it is when events are evicted.
    vi.spyOn(db, 'limits').mockImplementation((...args) =>
      limits(...args).finally(() => root.remove(`${folder}filler`)),
    );
    await waitsBecause('set below the usage');
    await hasCounts({ completed: 15, active: 1 });
    await root.setLimit('app/bullmq/', usedBytes + 10_000);
    await hasCounts({ active: 0, waiting: 0, failed: 0 });
  });

  it.each(['', 'app/bullmq/'])(
    'a worker removes its oldest jobs although another workload fills "%s"',
    async (prefix) => {
      const { root, queue, runLarge } = await retaining({
        forever: 2,
        completed: 16,
        removeJobsWhenFull,
      });
      if (prefix) await root.setLimit(prefix, 900_000);
      await fill(root, undefined, prefix);
      const fillers = await root.count(`${prefix}filler/`);
      runLarge();
      await eventually(async () => expect(await queue.getJobState('large')).toBe('completed'));
      const kept = (await queue.getCompleted()).map(({ id }) => id);
      expect(kept).toEqual(expect.arrayContaining(['forever-0', 'forever-1', 'completed-15']));
      expect(kept).not.toContain('completed-0');
      expect(await root.count(`${prefix}filler/`)).toBe(fillers);
    },
  );

  it('a worker still removes no job for a limit below the current usage', async () => {
    const { root, waitsBecause, hasCounts } = await retaining({
      completed: 15,
      removeJobsWhenFull,
    });
    await root.setLimit('app/bullmq/', 400_000);
    await waitsBecause('set below the usage');
    await hasCounts({ completed: 15, active: 1 });
  });

  const removing = (db: Client) => createBackend(db, { removeJobsWhenFull });
  const retention = { removeOnComplete: 1000 };

  it('queues that share a limit keep accepting jobs from other processes, also while one is idle', async () => {
    const root = await smallStore();
    await root.setLimit('app/bullmq/', 600_000);
    for (const name of ['first', 'second']) {
      newProcess(root, name, removing).work(() => Promise.resolve(text(20_000)));
      const { queue, hasCounts } = newProcess(root, name);
      for (let i = 0; i < 35; i++) {
        await eventually(() => queue.add('job', i, retention));
        await hasCounts({ waiting: 0, active: 0 });
      }
    }
  });

  it.each(['', 'app/bullmq/'])(
    'an idle worker that starts when "%s" is full frees space for new jobs, only from its own jobs with a count or an age',
    async (prefix) => {
      const root = await smallStore();
      const [own, other] = [newProcess(root), newProcess(root, 'other')];
      for (const { queue, work, hasCounts } of [own, other]) {
        await queue.add('job', text(30_000), { jobId: 'forever' });
        for (let i = 0; i < 10; i++) {
          await queue.add('job', text(30_000), { ...retention, jobId: `job-${i}` });
        }
        const worker = work(() => Promise.resolve());
        await hasCounts({ completed: 11 });
        await worker.close();
        await queue.trimEvents(0);
      }
      const { usedBytes } = await root.usage(prefix);
      if (prefix) await root.setLimit(prefix, Math.ceil(usedBytes * 1.15));
      else await fill(root);
      const producer = newProcess(root, 'other').queue;
      const add = () => producer.add('job', text(50_000));
      await expect(add()).rejects.toThrow('removeJobsWhenFull: true');

      // Without a processor, the worker does not even try to claim a job.
      newProcess(root, 'q', removing).work(null);
      await eventually(add);
      const kept = (await own.queue.getCompleted()).map(({ id }) => id);
      expect(kept).toEqual(expect.arrayContaining(['forever', 'job-9']));
      expect(kept).not.toContain('job-0');
      await other.hasCounts({ completed: 11 });
    },
  );
});

it.each([
  [{ removeJobsWhenFul: true }, 'has no option removeJobsWhenFul.'],
  [{ removeJobsWhenFull: 'false' }, 'must be true or false, but its type is string.'],
])('createBackend rejects %j', async (options, problem) => {
  const db = await smallStore();
  expect(() => createBackend(db, options as object)).toThrow(problem);
});

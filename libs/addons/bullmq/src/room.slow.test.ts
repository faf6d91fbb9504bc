import type { Client } from '@quorate/client';
import { eventually, until } from '@quorate/test-kit';
import { oneNode } from '@quorate/test-kit/clusters/one-node';
import { warnings } from '@quorate/test-kit/warnings';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { intercept, jobs, newProcess, writes } from './test/in-process.js';
import { fill, smallStore } from './test/small-store.js';

const newClient = oneNode();

/** Rewrites the reserve, as each transaction of another worker does in a full store. */
async function touchReserve(db: Client): Promise<void> {
  const key = 'app/bullmq/v1/reserve';
  await db.set(key, (await db.get(key))!);
}

describe('BullMQ in a full store', () => {
  it('refuses add and addBulk whole, and names the queue and the remedy', async () => {
    const db = await smallStore();
    const { queue, keys } = newProcess(db);
    const message = expect.stringMatching(/'bull:q'.*removeOnComplete/) as string;
    const refusal = { code: 'quota-exceeded', outcome: 'not-applied', message };
    await expect(queue.addBulk(jobs(3000))).rejects.toMatchObject(refusal);
    expect(await keys('batches/')).toEqual([]);
    await fill(db);
    await expect(queue.add('job', 'x'.repeat(10_000))).rejects.toMatchObject(refusal);
    expect(await queue.count()).toBe(0);
  });

  it('completes, retries, fails and cleans all jobs, while others take each free byte', async () => {
    const db = await smallStore();
    await newProcess(db).queue.addBulk(jobs(600, { attempts: 2 }));
    await fill(db);
    const { queue, work, hasCounts, completions } = newProcess(db);
    const seen = await completions();
    work(
      async (job) => {
        if (job.data % 10 === 0) await fill(db, 1024);
        await job.updateProgress(50);
        if (job.data % 2 === 1) throw new Error('The mail server is down.');
        return { sent: true };
      },
      { concurrency: 20 },
    );
    await hasCounts({ completed: 300, failed: 300 });
    await until('all completions are announced', () => seen.length === 300);
    await fill(db);
    expect(await newProcess(db).queue.clean(0, 0, 'failed')).toHaveLength(300);
    await queue.add('job', 0);
    await hasCounts({ completed: 301 });
  });

  it('lets an application upsert its unchanged schedulers when the reserve is used up too', async () => {
    const db = await smallStore();
    const schedulers = [{ every: 60_000 }, { pattern: '0 0 1 1 *', tz: 'UTC' }];
    const upsertAll = (data: string, { queue } = newProcess(db)) =>
      Promise.all(
        schedulers.map(async (repeat, i) => {
          const job = await queue.upsertJobScheduler(`s${i}`, repeat, {
            data,
            opts: { attempts: 2 },
          });
          return job.id;
        }),
      );
    const ids = await upsertAll('same');
    await db.set('app/bullmq/v1/reserve', '');
    await fill(db);
    expect(await upsertAll('same')).toEqual(ids);
    await expect(upsertAll('changed')).rejects.toMatchObject({ code: 'quota-exceeded' });
  });

  it('keeps a result that does not fit until there is room', async () => {
    const db = await smallStore();
    const { queue, work, errors, hasCounts } = newProcess(db);
    const { id } = await queue.add('job', 0);
    await fill(db);
    const returnvalue = 'x'.repeat(100_000);
    work(() => Promise.resolve(returnvalue));
    await eventually(() => expect(errors[0]?.message).toContain('is waiting for space'));
    await db.removePrefix('filler/');
    await hasCounts({ completed: 1 });
    expect(await queue.getJob(id!)).toMatchObject({ returnvalue, attemptsStarted: 1 });
  });

  it('finishes a job, although others change the reserve whenever its worker reads the job', async () => {
    const root = await smallStore();
    const { db, queue, work, hasCounts } = newProcess(root);
    await queue.add('job', 0);
    await fill(root);
    const getEntry = db.getEntry.bind(db);
    vi.spyOn(db, 'getEntry').mockImplementation(async (key, options) => {
      if (key.includes('/jobs/')) await touchReserve(root);
      return getEntry(key, options);
    });
    work(() => Promise.resolve('x'.repeat(2000)));
    await hasCounts({ completed: 1 });
  });

  it('commits all waiting calls with the first race for the reserve that it wins', async () => {
    const root = await smallStore();
    const { db, queue } = newProcess(root);
    const added = await queue.addBulk(jobs(16));
    await fill(root);
    let races = 0;
    const lostRaces = 20;
    intercept(db, async (send, sent) => {
      if (writes(sent, 'set', '/reserve') && ++races <= lostRaces) await touchReserve(root);
      return send();
    });
    await Promise.all(added.map((job) => job.updateProgress('x'.repeat(500))));
    expect(races).toBe(lostRaces + 1);
  });

  it('says that a worker waits for room while others win each race for the reserve', async () => {
    const root = await smallStore();
    const { db, queue, work, errors, hasCounts } = newProcess(root);
    await queue.add('job', 0);
    await fill(root);
    intercept(db, async (send, sent) => {
      if (writes(sent, 'set', '/reserve') && errors.length === 0) await touchReserve(root);
      return send();
    });
    work(() => Promise.resolve('x'.repeat(2000)));
    await hasCounts({ completed: 1 });
    expect(errors).toMatchObject([
      {
        code: 'quota-exceeded',
        message: expect.stringContaining('is waiting for space') as string,
      },
    ]);
  });

  it('finishes a job in a busy process, where seconds pass between a refusal and the next attempt', async () => {
    const root = await smallStore();
    const { db, queue, work, hasCounts } = newProcess(root);
    await queue.add('job', 0);
    await fill(root);
    const now = performance.now.bind(performance);
    let busyMs = 0;
    const clock = vi.spyOn(performance, 'now').mockImplementation(() => now() + busyMs);
    onTestFinished(() => clock.mockRestore());
    intercept(db, (send) =>
      send().catch((error: unknown) => {
        setImmediate(() => (busyMs += 1500));
        throw error;
      }),
    );
    work(() => Promise.resolve('x'.repeat(2000)));
    await hasCounts({ completed: 1 });
  });
});

describe('the size of a BullMQ queue', () => {
  it('gets a warning long before kept jobs fill the store', async () => {
    const texts = warnings();
    const { queue, work } = newProcess(await smallStore(), 'mails');
    await queue.addBulk(jobs(40));
    work(() => Promise.resolve('x'.repeat(5000)));
    await eventually(() => expect(texts.join()).toMatch(/'bull:mails'.*removeOnComplete/));
  });

  it('has limits for data and results, which their errors name', async () => {
    const { queue, work, hasCounts } = newProcess(newClient());
    await expect(queue.add('job', 'x'.repeat(1_000_000))).rejects.toThrow('limit is 1000000');
    await queue.addBulk([1, 2, 3].map(() => ({ name: 'job', data: 'x'.repeat(999_000) })));
    work((job) => Promise.resolve(job.data));
    await hasCounts({ failed: 3 });
    expect((await queue.getFailed())[0]?.failedReason).toMatch(/result.*limit is 500000/);
  });

  it('does not grow with removed jobs, their logs, links and events', async () => {
    const { db, queue, flows, work, keys, hasCounts } = newProcess(newClient());
    await queue.getVersion();
    await queue.getBackend().setQueueMeta({ 'opts.maxLenEvents': 10 });
    await flows.add({ name: 'parent', queueName: 'q', children: jobs(100) });
    const worker = work((job) => job.log('ran'), { removeOnComplete: { count: 0 } });
    await hasCounts({ waiting: 0, active: 0, 'waiting-children': 0 });
    await eventually(async () => {
      expect(await keys('queues/bull:q/attached/')).toEqual([]);
      expect(await db.getJson('bullmq/v1/queues/bull:q/events-weight')).toBeLessThan(120);
    });
    await worker.close();
    await queue.obliterate();
    expect(await keys('queues/')).toEqual([]);
  });
});

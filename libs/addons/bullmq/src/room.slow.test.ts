import { eventually, until } from '@quorate/test-kit';
import { oneNode } from '@quorate/test-kit/clusters/one-node';
import { warnings } from '@quorate/test-kit/warnings';
import { describe, expect, it } from 'vitest';
import { jobs, newProcess } from './test/in-process.js';
import { fill, smallStore } from './test/small-store.js';

const newClient = oneNode();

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
    await eventually(() => expect(errors[0]?.message).toContain('waits for room'));
    await db.removePrefix('filler/');
    await hasCounts({ completed: 1 });
    expect(await queue.getJob(id!)).toMatchObject({ returnvalue, attemptsStarted: 1 });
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

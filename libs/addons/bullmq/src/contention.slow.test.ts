import type { Client, Transaction } from '@quorate/client';
import { until } from '@quorate/test-kit';
import { oneNode } from '@quorate/test-kit/clusters/one-node';
import { all, gate } from '@quorate/test-kit/promises';
import type { Job } from 'bullmq';
import { describe, expect, it, vi } from 'vitest';
import { intercept, jobs, newProcess, noAnswer, writes } from './test/in-process.js';

const newClient = oneNode();

function dependsOn({ if: conditions = [] }: Transaction, key: string): boolean {
  return conditions.some((one) => 'key' in one && one.key === key);
}

const recordOf = ({ id = '' }: Job) => `bullmq/v1/queues/bull:q/jobs/${id}`;

/** Changes the job before each transaction that depends on it, as a fast worker would that ignores turns. */
function keepWinning(db: Client, job: Job) {
  const rival = { wins: 0, hasStopped: false };
  const key = recordOf(job);
  intercept(db, async (send, sent) => {
    if (!rival.hasStopped && dependsOn(sent, key)) {
      await db.set(key, (await db.get(key)) ?? '');
      rival.wins++;
    }
    return send();
  });
  return rival;
}

describe('a step that keeps losing conflicts', () => {
  it.each<[string, (job: Job, row: number) => Promise<unknown>]>([
    ['reports progress', (job, row) => job.updateProgress(row)],
    ['logs', (job, row) => job.log(String(row))],
  ])('commits at its third attempt while a faster process %s', async (_, report) => {
    const root = newClient();
    const [slow, fast] = [newProcess(root), newProcess(root)];
    const job = await slow.queue.add('import', 'old');
    const running = (await fast.queue.getJob(job.id!))!;
    let [rows, attempts, isDone, hasGivenWay] = [0, 0, false, false];
    intercept(fast.db, async (send, sent) => {
      const result = await send();
      hasGivenWay ||= !result.succeeded && JSON.stringify(sent.if).includes('/turns/');
      return result;
    });
    intercept(slow.db, async (send, sent) => {
      if (!dependsOn(sent, recordOf(job))) return send();
      attempts++;
      const before = rows;
      await until('the faster process was first', () => rows > before + 1 || hasGivenWay);
      return send();
    });
    const reporting = (async () => {
      while (!isDone) await report(running, ++rows);
    })();
    await job.updateData('new').finally(() => (isDone = true));
    await reporting;
    expect(attempts).toBe(3);
    expect((await fast.queue.getJob(job.id!))?.data).toBe('new');
  });

  it('lets other steps pass, but no later call on its own job', async () => {
    const { db, queue } = newProcess(newClient());
    const [job, other] = await queue.addBulk(jobs(2));
    const rival = keepWinning(db, job!);
    const changes = [job!.updateData('first'), job!.updateData('second')];
    await Promise.all([other!.updateData('other'), queue.add('mail', 0)]);
    changes.push(job!.updateData('third'));
    const winsBefore = rival.wins;
    await until('the step has lost again', () => rival.wins > winsBefore + 2);
    rival.hasStopped = true;
    await Promise.all(changes);
    expect((await queue.getJob(job!.id!))?.data).toBe('third');
  });

  it('stays ahead of later new jobs if it adds a job', async () => {
    const { db, queue } = newProcess(newClient());
    const parent = await queue.add('parent', 0, { delay: 3_600_000 });
    const rival = keepWinning(db, parent);
    const added = [
      queue.add('child', 0, { parent: { id: parent.id!, queue: queue.qualifiedName } }),
      queue.add('later', 0),
    ];
    await until('the step has lost often', () => rival.wins > 5);
    rival.hasStopped = true;
    await Promise.all(added);
    expect((await queue.getWaiting()).map(({ name }) => name)).toEqual(['child', 'later']);
  });

  it('fails with contended when its time limit ends', async () => {
    const root = newClient();
    const db = Object.defineProperty(root.withPrefix('app/'), 'timeoutMs', { value: 1000 });
    vi.spyOn(root, 'withPrefix').mockReturnValue(db);
    const job = await newProcess(root).queue.add('job', 0);
    keepWinning(db, job);
    await expect(job.updateData(1)).rejects.toMatchObject({
      code: 'contended',
      outcome: 'not-applied',
    });
  });
});

it('a few steps that do not fit a transaction wait for its answer, and share the next with later steps', async () => {
  const { db, queue } = newProcess(newClient());
  await queue.add('first', 0);
  const sent = intercept(db, (send) => send());
  const add = (jobId: string) => queue.add('job', 'x'.repeat(9000), { jobId });
  const first = ['a', 'b', 'c', 'd', 'e'].map(add);
  await Promise.all([...first, first[0]!.then(() => add('f'))]);
  expect(sent.mock.calls.filter(([one]) => writes(one, 'set', '/data/'))).toHaveLength(2);
});

describe('several open transactions', () => {
  const large = jobs(4).map(({ data }) => ({ number: data, text: 'x'.repeat(30_000) }));
  // With their own ids, the jobs wait for no counter, and reach the line of steps together.
  const addAll = (queue: ReturnType<typeof newProcess>['queue']) =>
    large.map((data) => queue.add('job', data, { jobId: `job-${data.number}` }));

  /** Adds four jobs that need a transaction each. `deliver` gets the functions that send them, when all four are open. */
  async function addFour(deliver: (sends: (() => Promise<unknown>)[]) => Promise<unknown>) {
    const { db, queue } = newProcess(newClient());
    await (await queue.add('first', 0)).remove();
    const sends: (() => Promise<unknown>)[] = [];
    const delivered = gate();
    intercept(db, async (send, sent) => {
      if (sends.length === 4 || !writes(sent, 'set', '/data/')) return send();
      let answer: ReturnType<typeof send> | undefined;
      if (sends.push(() => (answer = send())) === 4) void deliver(sends).then(delivered.open);
      await delivered.opened;
      return answer ?? Promise.reject(noAnswer);
    });
    return { queue, added: Promise.all(addAll(queue)) };
  }

  it.each([
    ['arrive in order', [0, 1, 2, 3]],
    ['overtake each other', [1, 0, 3, 2]],
    ['lose the first', [1, 2, 3]],
    ['lose one in the middle', [0, 1, 3]],
  ])('add each job once and in order if they %s', async (_, order) => {
    const { queue, added } = await addFour(async (sends) => {
      for (const i of order) await sends[i]!();
    });
    await added;
    expect((await queue.getWaiting()).map(({ data }): unknown => data)).toEqual(large);
  });

  it.each([0, 1, 2, 3, 4])(
    'add each job once if no answer arrives, %i were applied, and the others arrive late',
    async (applied) => {
      const { db, queue } = newProcess(newClient());
      await (await queue.add('first', 0)).remove();
      const late: (() => Promise<unknown>)[] = [];
      let inOrder: Promise<unknown> = Promise.resolve();
      let count = 0;
      intercept(db, async (send, sent) => {
        if (!writes(sent, 'set', '/data/')) return send();
        if (++count > 4) {
          for (const sendLate of late.splice(0)) await sendLate();
          return send();
        }
        if (count <= applied) inOrder = inOrder.then(send);
        else late.push(send);
        await until('all four are open', () => count >= 4);
        await inOrder;
        throw noAnswer;
      });
      await Promise.all(addAll(queue));
      expect((await queue.getWaiting()).map(({ data }): unknown => data)).toEqual(large);
      // A second run of a step would find its job, and report a duplicate.
      const events = await all(db.list('bullmq/v1/queues/bull:q/events/'));
      expect(events.map(({ value }) => value).join()).not.toContain('duplicated');
    },
  );
});

it('a child of a flow completes without a read of its link to the parent', async () => {
  const root = newClient();
  const { flows, hasCounts } = newProcess(root);
  await flows.add({ name: 'parent', queueName: 'q', children: jobs(3) });
  const { db, work } = newProcess(root);
  const reads = vi.spyOn(db, 'getEntry');
  work(() => Promise.resolve());
  await hasCounts({ completed: 4 });
  expect(reads.mock.calls.filter(([key]) => key.includes('/unprocessed/'))).toEqual([]);
});

it('a busy worker reads the next records before it has used up those that it has', async () => {
  const root = newClient();
  await newProcess(root).queue.addBulk(jobs(200));
  const { db, work } = newProcess(root);
  const reads = vi.spyOn(db, 'getEntry');
  const worker = work(null);
  await Promise.all(Array.from({ length: 80 }, (_, i) => worker.getNextJob(`token ${i}`)));
  expect(reads.mock.calls.map(([key]) => key)).toContain('bullmq/v1/queues/bull:q/jobs/150');
});

it('a bulk that exceeds the cache reads its next part while it adds the present one', async () => {
  const { db, queue } = newProcess(newClient());
  const reads = vi.spyOn(db, 'getEntry');
  let readBeforeFirstJob: string[] | undefined;
  intercept(db, (send, sent) => {
    if (writes(sent, 'set', '/jobs/')) readBeforeFirstJob ??= reads.mock.calls.map(([key]) => key);
    return send();
  });
  await queue.addBulk(jobs(24).map((job) => ({ ...job, data: 'x'.repeat(400_000) })));
  expect(readBeforeFirstJob).toContainEqual(expect.stringMatching(/\/parts\/0+1$/));
});

it('getJobs keeps few reads open, so that writes do not wait behind all of them', async () => {
  const { db, queue } = newProcess(newClient());
  await queue.addBulk(jobs(1000));
  const getJson = db.getJson.bind(db);
  let [open, most] = [0, 0];
  vi.spyOn(db, 'getJson').mockImplementation((...call) => {
    most = Math.max(most, ++open);
    return getJson(...call).finally(() => open--);
  });
  expect(await queue.getJobs('waiting')).toHaveLength(1000);
  expect(most).toBe(512);
});

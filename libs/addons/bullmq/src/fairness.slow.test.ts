import type { Client } from '@quorate/client';
import { until } from '@quorate/test-kit';
import { oneNode } from '@quorate/test-kit/clusters/one-node';
import { expect, it } from 'vitest';
import { intercept, jobs, newProcess, writes } from './test/in-process.js';

const newClient = oneNode();

/** Before each transaction of `far` that sets such a key, a call of `near` runs until it has ended or has met a turn. */
function outrun(far: Client, near: Client, key: string, call: () => Promise<unknown>) {
  const race = { attempts: 0, running: undefined as Promise<unknown> | undefined };
  let hasLost = false;
  intercept(near, async (send) => {
    const result = await send();
    hasLost ||= !result.succeeded;
    return result;
  });
  const hasMetTurn = async () => hasLost && (await near.count('bullmq/v1/turns/')) > 0;
  intercept(far, async (send, sent) => {
    if (!writes(sent, 'set', key) || ++race.attempts > 20) return send();
    if (race.running === undefined) hasLost = false;
    race.running ??= call().finally(() => (race.running = undefined));
    await until('the near process was first', () => !race.running || hasMetTurn());
    return send();
  });
  return race;
}

function twoProcesses(nearQueue = 'q') {
  const root = newClient();
  return { far: newProcess(root), near: newProcess(root, nearQueue) };
}

it.each(['a limiter', 'global concurrency'])(
  'a distant worker gets a job beside a faster one, with %s',
  async (limit) => {
    const { far, near } = twoProcesses();
    await near.queue.addBulk(jobs(25));
    if (limit !== 'a limiter') await near.queue.setGlobalConcurrency(100);
    const options = limit === 'a limiter' ? { limiter: { max: 100, duration: 600_000 } } : {};
    let job = await near.work(null, options).getNextJob('near');
    const race = outrun(far.db, near.db, '/locks/', async () => {
      const [, id] = (await job.moveToCompleted('', 'near')) as [unknown, string];
      job = Object.assign(job, { id });
    });
    expect(await far.work(null, options).getNextJob('far')).toBeDefined();
    await race.running;
    expect(race.attempts).toBeLessThan(10);
  },
);

it('a distant addBulk succeeds beside imports into another queue', async () => {
  const { far, near } = twoProcesses('other');
  // With another open batch, the key never returns to an earlier state.
  await near.db.setJson('bullmq/v1/batches', { ['x'.repeat(64)]: { queues: [], committed: 0 } });
  const race = outrun(far.db, near.db, '/producer', () => near.queue.addBulk(jobs(100)));
  await far.queue.addBulk(jobs(100));
  await race.running;
  expect(race.attempts).toBeLessThan(10);
});

it.each(['retries', 'claims'])(
  'a distant worker %s a job while a faster process promotes each due job first',
  async (action) => {
    const { far, near } = twoProcesses();
    await near.queue.addBulk(jobs(2, { attempts: 2 }));
    const worker = far.work(null);
    const job = await worker.getNextJob('far');
    const addDue = () => far.queue.add('due', 0, { delay: 1, timestamp: 1 });
    await addDue();
    let attempts = 0;
    intercept(far.db, async (send, sent) => {
      if (writes(sent, 'remove', '/delayed/') && ++attempts < 20) {
        await near.queue.promoteJobs();
        await addDue();
      }
      return send();
    });
    if (action === 'claims') await worker.getNextJob('far');
    else await job.moveToFailed(new Error('Broken.'), 'far');
    expect(attempts).toBe(action === 'claims' ? 2 : 1);
  },
);

import { embed } from '@quorate/embed';
import { expect, it, onTestFinished } from 'vitest';
import { newProcess } from './test/in-process.js';

async function start() {
  const node = await embed({ inMemory: true });
  onTestFinished(() => node.close());
  return newProcess(node.db);
}

it("promoteJobs keeps a job's priority", async () => {
  const { queue } = await start();
  const job = await queue.add('job', null, { priority: 5, delay: 3_600_000 });
  await queue.promoteJobs();
  expect(await job.getState()).toBe('prioritized');
  expect(await queue.getCountsPerPriority([5])).toEqual({ 5: 1 });
});

it("retryJobs keeps a job's priority", async () => {
  const { queue, work, hasCounts } = await start();
  const job = await queue.add('job', null, { priority: 5 });
  const worker = work(() => Promise.reject(new Error('failed')));
  await hasCounts({ failed: 1 });
  await worker.close();
  await queue.retryJobs();
  expect(await job.getState()).toBe('prioritized');
  expect(await queue.getCountsPerPriority([5])).toEqual({ 5: 1 });
});

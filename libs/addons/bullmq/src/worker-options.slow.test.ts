import { eventually } from '@quorate/test-kit';
import { Queue, Worker, type WorkerOptions } from 'bullmq';
import { expect, onTestFinished, test } from 'vitest';
import { openQuorate, type OpenStore, ownRedis } from './test/like-redis/stores.js';

const openRedis = ownRedis();

/** Runs a job that succeeds and one that fails. */
async function outcomeWith(open: OpenStore, options: Partial<WorkerOptions>) {
  const store = await open();
  const { connection, backend } = store;
  const queue = new Queue('mail', { connection }, backend);
  const jobs = [await queue.add('good', {}, { attempts: 2 }), await queue.add('bad', {})];
  const [runs, errors]: [string[], Error[]] = [[], []];
  function process({ name }: { name: string }) {
    runs.push(name);
    return name === 'good' ? Promise.resolve() : Promise.reject(new Error('no such address'));
  }
  const worker = new Worker('mail', process, { connection, ...options }, backend);
  worker.on('error', (error) => errors.push(error));
  onTestFinished(async () => {
    await Promise.all([worker.close(), queue.close()]);
    await store.close();
  });
  await eventually(async () =>
    expect(errors.length + (await queue.getJobCountByTypes('completed', 'failed'))).toBeGreaterThan(
      1,
    ),
  );
  return { runs, errors, states: await Promise.all(jobs.map((job) => job.getState())) };
}

// Null in the other options is rejected by BullMQ itself, or runs no job on Redis.
test.each<keyof WorkerOptions>([
  'removeOnComplete',
  'removeOnFail',
  'name',
  'limiter',
  'metrics',
  'maximumRateLimitDelay',
  'maxStartedAttempts',
  'skipStalledCheck',
  'skipLockRenewal',
  'lockRenewTime',
  'runRetryDelay',
  'settings',
  'useWorkerThreads',
  'telemetry',
])('a worker whose %s is null runs and keeps jobs as on Redis', async (option) => {
  const expected = { runs: ['good', 'bad'], errors: [], states: ['completed', 'failed'] };
  expect(await outcomeWith(openRedis, { [option]: null })).toEqual(expected);
  expect(await outcomeWith(openQuorate, { [option]: null })).toEqual(expected);
});

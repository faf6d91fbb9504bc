import { embed } from '@quorate/embed';
import { until } from '@quorate/test-kit';
import type { Job } from 'bullmq';
import { expect, it, onTestFinished, vi } from 'vitest';
import { intercept, newProcess, noAnswer } from './test/in-process.js';

/** Starts a job. An outage begins when its processor does. */
async function inOutage(processor: (job: Job, endOutage: () => void) => Promise<unknown>) {
  const node = await embed({ inMemory: true });
  onTestFinished(() => node.close());
  const { db, queue, work } = newProcess(node.db);
  await queue.add('job', 0, { jobId: 'one' });
  const outage = { isOn: false, failures: 0 };
  Object.defineProperty(db, 'timeoutMs', { get: () => (outage.isOn ? 50 : node.db.timeoutMs) });
  const unlessOutage = <T>(send: () => Promise<T>) =>
    outage.isOn && ++outage.failures ? Promise.reject(noAnswer) : send();
  const getJson = db.getJson.bind(db);
  vi.spyOn(db, 'getJson').mockImplementation((...call) => unlessOutage(() => getJson(...call)));
  intercept(db, unlessOutage);
  const endOutage = () => (outage.isOn = false);
  const worker = work((job) => {
    outage.isOn = true;
    return processor(job, endOutage);
  });
  onTestFinished(() => void endOutage());
  await until('a call has failed', () => outage.failures > 0);
  const shutDown = () => {
    node.announceStop();
    return worker.close();
  };
  return { queue, worker, outage, endOutage, shutDown };
}

it.each<[string, (job: Job) => Promise<unknown>]>([
  ['progress', (job) => job.updateProgress(1)],
  ['a result', () => Promise.resolve('sent')],
])('a shutdown ends although an outage keeps a worker from storing %s', async (_, processor) => {
  const { queue, shutDown, endOutage } = await inOutage(processor);
  await shutDown();
  endOutage();
  expect(await queue.getJob('one')).toMatchObject({ attemptsMade: 0 });
});

it.each<[string, (job: Job) => Promise<unknown>]>([
  ['write', (job) => job.log('row')],
  ['read', (job) => job.getState()],
])('a %s that times out in a shutdown returns its job without an attempt', async (_, call) => {
  const { queue, shutDown } = await inOutage((job, endOutage) => call(job).finally(endOutage));
  await shutDown();
  expect(await queue.getWaiting()).toMatchObject([{ attemptsMade: 0 }]);
});

it('a job completes in a shutdown if its processor ignores a timeout', async () => {
  const { queue, shutDown } = await inOutage((job, endOutage) => job.log('row').catch(endOutage));
  await shutDown();
  expect(await queue.getJobState('one')).toBe('completed');
});

it("pause waits through an outage that outlasts the client's timeout", async () => {
  const { queue, worker, outage, endOutage } = await inOutage((job) => job.updateProgress(1));
  const paused = worker.pause();
  await until('many retries', () => outage.failures > 6);
  endOutage();
  await paused;
  expect(await queue.getJobState('one')).toBe('completed');
});

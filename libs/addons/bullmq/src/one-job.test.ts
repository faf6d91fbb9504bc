import { embed } from '@quorate/embed';
import { Queue, QueueEvents, Worker } from 'bullmq';
import { expect, it, onTestFinished } from 'vitest';
import { createBackend } from './index.js';

it('BullMQ runs a job on an embedded node, and the producer gets its result', async () => {
  const node = await embed({ inMemory: true });
  const backend = createBackend(node.db);
  const options = { connection: {} };
  const queue = new Queue('mail', options, backend);
  const events = new QueueEvents('mail', options, backend);
  const worker = new Worker(
    'mail',
    (job) => Promise.resolve(`sent to ${job.data}`),
    options,
    backend,
  );
  onTestFinished(async () => {
    await Promise.all([worker.close(), events.close(), queue.close()]);
    await node.close();
  });

  const job = await queue.add('welcome', 'ann');
  expect(await job.waitUntilFinished(events)).toBe('sent to ann');
  expect(await job.getState()).toBe('completed');
});

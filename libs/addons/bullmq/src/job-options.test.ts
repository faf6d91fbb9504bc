import { once } from 'node:events';
import { embed } from '@quorate/embed';
import { Queue, Worker } from 'bullmq';
import { expect, it, onTestFinished } from 'vitest';
import { createBackend } from './index.js';

it('a job option that JSON would change is rejected, but not such job data', async () => {
  const node = await embed({ inMemory: true });
  const queue = new Queue('mail', { connection: {} }, createBackend(node.db));
  onTestFinished(() => queue.close().then(() => node.close()));

  await queue.add('welcome', { score: NaN }, { attempts: 3, backoff: 100 });
  await queue.upsertJobScheduler('daily', { pattern: '0 0 * * *' });
  await queue.upsertJobScheduler('often', { every: 60_000 });

  for (const [opts, text] of [
    [{ attempts: Infinity }, "Infinity in the field 'attempts'"],
    [{ attempts: NaN }, "NaN in the field 'attempts'"],
    [{ removeOnComplete: NaN }, "NaN in the field 'removeOnComplete'"],
    [{ removeOnFail: { age: NaN } }, "NaN in the field 'age'"],
  ] as const) {
    await expect(queue.add('welcome', {}, opts)).rejects.toThrow(text);
    await expect(queue.addBulk([{ name: 'welcome', data: {}, opts }])).rejects.toThrow(text);
    const template = { opts };
    await expect(queue.upsertJobScheduler('a', { every: 1 }, template)).rejects.toThrow(text);
  }
  await expect(
    queue.upsertJobScheduler('endless', { every: 60_000, limit: Infinity }),
  ).rejects.toThrow("Infinity in the field 'limit'");
  expect(await queue.count()).toBe(3);
});

it.each([Infinity, { count: Infinity }, { age: Infinity }])(
  'a job whose removeOnComplete is %o completes, and is kept although its worker keeps none',
  async (removeOnComplete) => {
    const node = await embed({ inMemory: true });
    const [options, backend] = [{ connection: {} }, createBackend(node.db)];
    const queue = new Queue('mail', options, backend);
    const worker = new Worker(
      'mail',
      () => Promise.resolve(),
      { ...options, removeOnComplete: { count: 0 } },
      backend,
    );
    onTestFinished(() => Promise.all([worker.close(), queue.close()]).then(() => node.close()));
    for (const name of ['first', 'second', 'third']) {
      await Promise.all([once(worker, 'completed'), queue.add(name, {}, { removeOnComplete })]);
    }
    await worker.close();
    expect(await queue.getCompletedCount()).toBe(3);
  },
);

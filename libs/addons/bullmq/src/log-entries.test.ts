import { embed } from '@quorate/embed';
import { expect, it, onTestFinished } from 'vitest';
import { newProcess } from './test/in-process.js';

const count = 100;
/** The leader starts long TTLs with one time entry in each such interval, however many jobs run. */
const timeEntryMs = 100;

it('needs at most 1.15 log entries to add a job, and to run it, at concurrency 1', async () => {
  const node = await embed({ inMemory: true });
  onTestFinished(() => node.close());
  const { db, queue, work } = newProcess(node.db);
  const entriesPerJob = async (run: () => Promise<void>) => {
    const startedAt = performance.now();
    const before = await db.set('before', '');
    await run();
    const after = await db.set('after', '');
    const timeEntries = (performance.now() - startedAt) / timeEntryMs;
    return (after.index - before.index - timeEntries) / count;
  };

  const adding = await entriesPerJob(async () => {
    for (let i = 0; i < count; i++) await queue.add('job', i);
  });
  const running = await entriesPerJob(async () => {
    let left = count;
    const worker = work(() => Promise.resolve());
    await new Promise<void>((resolve) => {
      worker.on('completed', () => {
        if (--left === 0) resolve();
      });
    });
  });
  expect(adding).toBeLessThanOrEqual(1.15);
  expect(running).toBeLessThanOrEqual(1.15);
});

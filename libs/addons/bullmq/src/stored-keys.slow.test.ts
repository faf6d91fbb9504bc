import { oneNode } from '@quorate/test-kit/clusters/one-node';
import { expect, it } from 'vitest';
import { newProcess } from './test/in-process.js';
import version1 from './test/version-1.json' with { type: 'json' };

const newClient = oneNode();

it('runs the BullMQ jobs of each state that version 1 of the keys has stored', async () => {
  const { db, queue, work, hasCounts, completions } = newProcess(newClient());
  for (const [key, value] of Object.entries(version1)) await db.set(key, value);
  expect(await queue.getDeduplicationJobId('d')).toBe('1');
  expect(await queue.getJobLogs('completed')).toEqual({ logs: ['a row'], count: 1 });
  expect((await queue.getMetrics('failed')).meta.count).toBe(1);
  const seen = await completions('0');

  work((job) => Promise.resolve(job.data), { stalledInterval: 10 });
  await hasCounts({ completed: 8, failed: 1, waiting: 0, active: 0, delayed: 0 });
  expect(seen[0]?.[0]).toBe('completed');
  expect((await queue.getJob('1'))?.returnvalue).toHaveLength(1030);
  expect(await (await queue.getJob('parent'))?.getDependencies()).toMatchObject({
    processed: { 'bull:q:completed': 'first', 'bull:q:active': {} },
    ignored: { 'bull:q:failed': 'broken' },
  });
});

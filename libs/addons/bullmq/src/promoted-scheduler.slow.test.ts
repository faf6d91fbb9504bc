import { expect, onTestFinished, test } from 'vitest';
import { DrivenQueue, token } from './test/like-redis/driven-queue.js';
import { openQuorate } from './test/like-redis/stores.js';

test('a scheduler that is replaced while its promoted job runs gets a new job, and continues', async () => {
  const store = await openQuorate();
  const driven = new DrivenQueue(store, 'reports', {});
  onTestFinished(async () => {
    await driven.close();
    await store.close();
  });
  const { queue, worker } = driven;
  for (const data of ['old', 'new']) {
    const job = await queue.upsertJobScheduler('yearly', { pattern: '0 0 1 1 *' }, { data });
    await job.promote();
    await worker.getNextJob(token, { block: false });
  }
  expect(await queue.getActive()).toMatchObject([{ data: 'old' }, { data: 'new' }]);
  expect(await queue.getDelayed()).toMatchObject([{ data: 'new' }]);
});

import { Layout as BullmqLayout } from '@quorate/bullmq/internals';
import { Layout, pendingFolders } from '@quorate/queue/internals';
import { expect, it } from 'vitest';
import { isQueueKey, queueOfKey } from './keys.js';

it.each([
  ['queues/mail/v1/bell', 'quorate', '', 'mail'],
  ['app:queues/bullmq/v1/failed/1', 'quorate', 'app:', 'bullmq'],
  ['queues/queues/v1/v1/jobs/bullmq/v1/queues/b/meta', 'quorate', 'queues/', 'v1'],
  ['a/bullmq/v1/queues/bull:b%2Fc/jobs/queues/d/v1/bell', 'bullmq', 'a/', 'bull:b/c'],
])('finds the queue of the key %s', (key, kind, prefix, name) => {
  expect(queueOfKey(key)).toMatchObject({ kind, prefix, name });
});

it("tells the keys of queues from an application's similar keys", () => {
  const keys = ['queues/mail', 'queues/mail/v1/settings', 'bullmq/url', 'bullmq/v1/reserve'];
  expect(keys.filter(isQueueKey)).toEqual(['bullmq/v1/reserve']);
});

it('finds the queue of the keys that both layouts make', () => {
  const [own, bullmq] = [new Layout('mail'), new BullmqLayout('bull:a/b%')];
  const folders = [...pendingFolders, 'running', 'jobs', 'failed', 'workers'] as const;
  for (const key of [own.notificationKey, ...folders.map((folder) => own.key(folder, '1'))]) {
    expect(queueOfKey(key)).toEqual({
      kind: 'quorate',
      prefix: '',
      name: own.name,
      root: own.root,
    });
  }
  const { name, root } = bullmq;
  expect(queueOfKey(bullmq.key('jobs', '1'))).toEqual({ kind: 'bullmq', prefix: '', name, root });
});

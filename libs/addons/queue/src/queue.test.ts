import { oneNode } from '@quorate/test-kit/clusters/one-node';
import { expect, it } from 'vitest';
import { queue } from './index.js';

const newClient = oneNode();

it('runs a job once, and applies its writes', async () => {
  const db = newClient();
  const jobs = queue<string>(db, 'mail');
  await jobs.add('ann');
  const stop = new AbortController();
  await jobs.work(
    ({ data }) => {
      stop.abort();
      return { writes: [{ type: 'increment', key: `sent/${data}` }] };
    },
    { signal: stop.signal },
  );
  expect(await db.get('sent/ann')).toBe('1');
  expect(await jobs.counts()).toEqual({ waiting: 0, delayed: 0, running: 0, failed: 0 });
});

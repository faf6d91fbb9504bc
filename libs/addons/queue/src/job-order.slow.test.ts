import { QuorateError } from '@quorate/client';
import { oneNode } from '@quorate/test-kit/clusters/one-node';
import { never } from '@quorate/test-kit/promises';
import { expect, it, onTestFinished, vi } from 'vitest';
import { queue } from './index.js';
import { inJobOrder } from './job-order.js';

const newClient = oneNode();
const later = { id: 'a', delayMs: 600_000 };

it("one client's unawaited calls on a job id keep their order, through any of its queues", async () => {
  const db = newClient();
  const jobs = () => queue<number>(db.withPrefix('app/'), 'q');
  const calls = [
    jobs().add(1, later),
    jobs().cancel('a'),
    jobs().cancel('a'),
    jobs().add(2, later),
    jobs().add(3, later),
    jobs().get('a'),
    jobs().replace('a', 4, { delayMs: 600_000 }),
    jobs().replace('a', 5, { delayMs: 600_000 }),
    jobs().get('a'),
  ];
  const [added, notAdded] = [{ added: true }, { added: false }];
  expect(await Promise.all(calls)).toMatchObject([
    added,
    true,
    false,
    added,
    notAdded,
    { data: 2 },
    true,
    true,
    { data: 5 },
  ]);
});

it('close completes the calls that wait for an earlier call on their job', async () => {
  const root = newClient();
  const db = root.withPrefix('app/');
  const calls = Promise.all([queue(db, 'q').add(1, later), queue(db, 'q').cancel('a')]);
  await db.close();
  expect(await calls).toMatchObject([{ added: true }, true]);
});

it('repeated calls run together after the first, and other jobs do not wait', async () => {
  const db = newClient();
  const repeated = vi.fn(never);
  const first = inJobOrder(db, 'a', 'add', () => Promise.resolve());
  for (let at = 0; at < 3; at++) void inJobOrder(db, 'a', 'add', repeated);
  expect(repeated).not.toHaveBeenCalled();
  await first;
  await vi.waitFor(() => expect(repeated).toHaveBeenCalledTimes(3));
  expect(await inJobOrder(db, 'b', 'cancel', () => Promise.resolve('b'))).toBe('b');
});

it('in an outage, the timeouts of the calls on one job do not add up', async () => {
  const db = newClient();
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const outage = new QuorateError('no-leader', 'No leader.', { retryable: true });
  const fail = vi.fn(() => new Promise((_, reject) => setTimeout(reject, db.timeoutMs, outage)));
  const calls = Promise.allSettled([1, 2, 3].map(() => inJobOrder(db, 'a', null, fail)));
  await vi.advanceTimersByTimeAsync(db.timeoutMs);
  const waited = { reason: { code: 'timeout', outcome: 'not-applied' } };
  expect(await calls).toMatchObject([{ reason: outage }, waited, waited]);
  expect(fail).toHaveBeenCalledOnce();
});

import { text } from '@quorate/kv/test/machine';
import { TimedStore } from '@quorate/kv/test/timed-store';
import { expect, it, onTestFinished, vi } from 'vitest';
import { Budget } from '../budget/budget.js';
import type { KvService } from '../requests/kv-service.js';
import { ownContext } from '../requests/request-context.js';
import { LockService } from './lock-service.js';

/** The lease 1 holds the lock. A call of the lease 2 waits, and is the only one that the node has room for. */
async function oneWaiting(isAbandoned = () => false) {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const store = new TimedStore();
  for (const lease of [store.lease(), store.lease()]) store.acquire(lease);
  const kv: Pick<KvService, 'read' | 'write'> = { read: vi.fn(), write: vi.fn() };
  const service = new LockService({ unreadiness: null }, kv, store.machine, new Budget(3000));
  const query = { lease: 2, request: 1, forward: true };
  const acquire = () =>
    service
      .acquire({ ...ownContext, isAbandoned }, 'job', text(''), query)
      .catch((error: unknown) => error);
  const waiting = acquire();
  await vi.advanceTimersByTimeAsync(1);
  return { store, acquire, waiting };
}

it('a waiting call gets its grant without waiting for a timer', async () => {
  const { store, waiting } = await oneWaiting();
  store.release(1);
  expect(await waiting).toMatchObject({ lease: 2, token: store.index });
  expect(vi.getTimerCount()).toBe(0);
});

it('a waiting call gets a grant that arrives in a snapshot', async () => {
  const { store, waiting } = await oneWaiting();
  const leader = store.restored();
  leader.release(1);
  const restoration = store.machine.restore();
  for (const chunk of leader.machine.snapshot()) restoration.write(chunk);
  restoration.finish();
  expect(await waiting).toMatchObject({ token: leader.index });
});

it('a node without room for a wait still grants a lock that needs none', async () => {
  const store = new TimedStore();
  const lease = store.lease();
  const write = vi.fn().mockImplementation(() => store.acquire(lease));
  const node = { unreadiness: null };
  const service = new LockService(node, { read: vi.fn(), write }, store.machine, new Budget(0));
  const query = { lease, request: 1, forward: true };
  expect(await service.acquire(ownContext, 'job', text(''), query)).toMatchObject({ lease });
});

it('open calls are limited, and one whose client has gone makes room but keeps its place', async () => {
  let isGone = false;
  const { store, acquire, waiting } = await oneWaiting(() => isGone);
  expect(await acquire()).toMatchObject({ status: 429 });
  isGone = true;
  await vi.advanceTimersByTimeAsync(1000);
  expect(await waiting).toMatchObject({ body: { code: 'lock-waiting' } });
  store.release(1);
  expect(await acquire()).toMatchObject({ lease: 2 });
});

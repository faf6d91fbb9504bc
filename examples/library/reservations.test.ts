import { inMemory, memoryLog, memoryNetwork, RaftNode } from '@quorate/raft';
import { expect, onTestFinished, test, vi } from 'vitest';
import { Reservations, reserve } from './reservations.js';

test('a seat is reserved until its deadline passes', async () => {
  const transport = memoryNetwork().transport('n1:1');
  const node = await RaftNode.open({
    id: 'n1',
    stateMachine: new Reservations(),
    log: memoryLog(),
    transport,
    foundingWaitMs: 0,
  });
  onTestFinished(() => node.close());
  await node.bootstrap();
  const take = (who: string, ttlMs = 600_000) => reserve(node, { seat: '7a', who, ttlMs });
  expect([await take('first'), await take('second')]).toEqual([true, false]);
  await take('first', 50);
  await expect.poll(() => take('second'), { timeout: 30_000 }).toBe(true);
});

test('fake timers let a deadline pass', async () => {
  onTestFinished(() => void vi.useRealTimers());

  vi.useFakeTimers();
  const seats = new Reservations();
  const node = await RaftNode.open({ ...inMemory(), stateMachine: seats });
  await reserve(node, { seat: '7a', who: 'ann', ttlMs: 60_000 });
  await vi.advanceTimersByTimeAsync(61_000);
  expect(seats.owners.has('7a')).toBe(false);
  await node.close();
});

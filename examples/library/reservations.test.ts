import { memoryLog, memoryNetwork, RaftNode } from '@quorate/raft';
import { expect, onTestFinished, test } from 'vitest';
import { Reservations, reserve } from './reservations.js';

test('a seat is reserved until its deadline passes', async () => {
  const transport = memoryNetwork().transport('n1:1');
  const node = await RaftNode.open({
    id: 'n1',
    stateMachine: new Reservations(),
    log: memoryLog(),
    transport,
  });
  onTestFinished(() => node.close());
  await node.bootstrap();
  const take = (who: string, ttlMs = 600_000) => reserve(node, { seat: '7a', who, ttlMs });
  expect([await take('first'), await take('second')]).toEqual([true, false]);
  await take('first', 50);
  await expect.poll(() => take('second'), { timeout: 30_000 }).toBe(true);
});

import { expect, onTestFinished, test } from 'vitest';
import { systemClock } from '../driver/clock.js';
import { memoryLog } from '../storage/memory-log.js';
import { memoryNetwork } from '../transport/memory-transport.js';
import { RaftNode } from './raft-node.js';

test('a short log is applied when `open()` resolves, even if its commands are slow', async () => {
  const log = memoryLog();
  let applied = 0;
  const open = () =>
    RaftNode.open({
      id: 'n1',
      initialMembers: [{ id: 'n1', address: 'n1:9000' }],
      transport: memoryNetwork().transport('n1:9000'),
      log,
      clock: { ...systemClock, now: () => systemClock.now() + applied * 10 },
      stateMachine: { apply: () => ++applied },
    });
  const first = await open();
  for (let count = 0; count < 20; count++) await first.propose(Uint8Array.of(1));
  await first.close();

  applied = 0;
  const second = await open();
  onTestFinished(() => second.close());
  // The log does not record the commit of its last entry.
  expect(applied).toBeGreaterThanOrEqual(19);
});

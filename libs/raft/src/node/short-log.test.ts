import { expect, onTestFinished, test } from 'vitest';
import { systemClock } from '../driver/clock.js';
import { inMemory } from '../placement/in-memory.js';
import { RaftNode } from './raft-node.js';

test('a short log is applied when `open()` resolves, even if its commands are slow', async () => {
  const { log } = inMemory();
  let applied = 0;
  const open = () =>
    RaftNode.open({
      ...inMemory(),
      log,
      snapshots: undefined,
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

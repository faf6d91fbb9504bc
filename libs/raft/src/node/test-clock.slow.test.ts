import { expect, onTestFinished, test, vi } from 'vitest';
import { RaftNode } from './raft-node.js';
import { Deadlines } from '../replica/time/deadlines.js';
import { inMemory } from './in-memory.js';

/** Opens a node in memory under fake timers, and sets one deadline. */
async function alarmAfter(afterMs: number) {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const deadlines = new Deadlines();
  let ring: () => void;
  const rung = new Promise<void>((resolve) => (ring = resolve));
  const node = await RaftNode.open({
    ...inMemory(),
    stateMachine: {
      raftExtensions: { features: ['alarm'], deadlines, expired: () => ring() },
      apply: () => deadlines.set('alarm', afterMs),
      snapshot: () => [],
      restore: () => ({ write: () => undefined, finish: () => undefined }),
    },
  });
  onTestFinished(() => node.close());
  await node.features.require('alarm');
  await node.propose(Uint8Array.of(1));
  return { deadlines, rung };
}

test('fake timers move a deadline of a node in memory, and no further than they advance', async () => {
  const { deadlines } = await alarmAfter(200_000);
  await vi.advanceTimersByTimeAsync(100_000);
  expect(deadlines.has('alarm')).toBe(true);
  await vi.advanceTimersByTimeAsync(101_000);
  expect(deadlines.has('alarm')).toBe(false);
});

test('a node in memory leaves no fake timer after its last deadline', async () => {
  const { deadlines } = await alarmAfter(60_000);
  await vi.runAllTimersAsync();
  expect([deadlines.size, vi.getTimerCount()]).toEqual([0, 0]);
});

test('a deadline of a node in memory passes in real time while fake timers stand still', async () => {
  const { rung } = await alarmAfter(20);
  await expect(rung).resolves.toBeUndefined();
});

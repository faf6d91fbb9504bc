import { expect, it, onTestFinished, vi } from 'vitest';
import { systemClock } from '../clock.js';
import { readAheadBytes, StateReader } from './state-reader.js';

/** A reader of a live state that has filled its queue, and has `count` chunks of `bytes` left. */
async function fullReader(count: number, bytes: number) {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const machine = {
    *snapshot() {
      const mebibyte = new Uint8Array(2 ** 20);
      for (let read = 0; read < readAheadBytes; read += mebibyte.length) yield mebibyte;
      for (let chunk = 0; chunk < count; chunk++) yield mebibyte.subarray(0, bytes);
    },
    restore: vi.fn(),
  };
  const soon = vi.fn((fire: () => void) => void Promise.resolve().then(fire));
  const clock = { ...systemClock, now: () => Date.now(), soon };
  const applier = { appliedIndex: 1, isHeld: false, freeze: vi.fn(), unfreeze: vi.fn() };
  await new StateReader(machine, { clock, tell: vi.fn() }, applier).readAhead();
  return { applier, soon };
}

it('commands wait 250 ms for a stalled store, once for the whole rest of the state', async () => {
  const { applier } = await fullReader(8, 2 ** 20);
  await vi.advanceTimersByTimeAsync(249);
  expect(applier.unfreeze).not.toHaveBeenCalled();
  await vi.advanceTimersByTimeAsync(1);
  expect(applier.unfreeze).toHaveBeenCalled();
});

it('beside a stalled store, small chunks share a turn of the event loop', async () => {
  const { applier, soon } = await fullReader(10_000, 100);
  await vi.advanceTimersByTimeAsync(250);
  expect(applier.unfreeze).toHaveBeenCalled();
  expect(soon.mock.calls.length).toBeLessThan(10);
});

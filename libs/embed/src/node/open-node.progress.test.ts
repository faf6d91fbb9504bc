import { EventEmitter, once } from 'node:events';
import { expect, onTestFinished, test, vi } from 'vitest';
import { logProgress } from './open-node.js';

test('a slow start logs each of its steps, and nothing once the entries of the volume are applied', async () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const lines: string[] = [];
  const volume = new EventEmitter();
  const machine: { loadedKeys: number | null } = { loadedKeys: null };
  const node = { marks: { commit: 90, applied: 50 } };
  const log = { info: (line: string) => void lines.push(line) };
  logProgress(
    once(volume, 'loaded').then(() => node),
    machine,
    log,
    new AbortController().signal,
  );
  await vi.advanceTimersToNextTimerAsync();
  machine.loadedKeys = 7;
  await vi.advanceTimersToNextTimerAsync();
  volume.emit('loaded');
  await vi.advanceTimersToNextTimerAsync();
  node.marks = { commit: 200, applied: 90 };
  await vi.runAllTimersAsync();
  expect(lines).toEqual(
    ['reading the log', '7 keys', '40 entries'].map((text): unknown =>
      expect.stringContaining(text),
    ),
  );
});

test('a stop leaves no timer that keeps the store alive', () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const end = new AbortController();
  logProgress(new Promise(() => undefined), { loadedKeys: null }, { info: vi.fn() }, end.signal);
  end.abort();
  expect(vi.getTimerCount()).toBe(0);
});

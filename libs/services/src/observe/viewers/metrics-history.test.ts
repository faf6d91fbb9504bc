import type { MetricsSample } from '@quorate/contract';
import { expect, it, onTestFinished, vi } from 'vitest';
import { MetricsHistory } from './metrics-history.js';

function start(): MetricsHistory {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  return new MetricsHistory({ next: (at) => ({ at }) as MetricsSample, stop: () => undefined });
}

it('samples every five seconds without a client, until it is stopped', () => {
  const history = start();
  vi.advanceTimersByTime(11_000);
  history.stop();
  vi.advanceTimersByTime(11_000);
  expect(history.samples.map(({ at }) => at)).toEqual([5000, 10_000]);
});

it('keeps the last 300 samples, and takes none of its own while a client asks', () => {
  const history = start();
  const sent = Array.from({ length: 400 }, () => {
    vi.advanceTimersByTime(1000);
    return history.next(performance.now());
  });
  expect(history.samples).toEqual(sent.slice(100));
});

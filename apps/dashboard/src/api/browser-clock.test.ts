import { expect, onTestFinished, test, vi } from 'vitest';
import { browserClock } from './browser-clock.js';

test('page time follows forward jumps of the wall clock, and never goes back', () => {
  onTestFinished(() => void vi.restoreAllMocks());
  const { now } = browserClock();
  function at(monotonic: number, wall: number): number {
    vi.spyOn(performance, 'now').mockReturnValue(monotonic);
    vi.spyOn(Date, 'now').mockReturnValue(performance.timeOrigin + wall);
    return Math.round(now() - performance.timeOrigin);
  }
  expect([at(10, 10), at(20, 40_020), at(30, 30), at(40, 5_040)]).toEqual([
    10, 40_020, 40_030, 45_040,
  ]);
});

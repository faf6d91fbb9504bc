import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { defaultLimits, defaultTiming } from '../../core/options.js';
import { systemClock } from '../clock.js';
import { StallWatch } from './log-writer.js';

function setup() {
  const told: string[] = [];
  const world = { stallMs: 1000, sleptMs: 0 };
  const driver: ConstructorParameters<typeof StallWatch>[0] = {
    get tuning() {
      return { limits: defaultLimits, timing: { ...defaultTiming, stallMs: world.stallMs } };
    },
    step: vi.fn(),
    tell: (event) => {
      if (event.type === 'disk-stalled') told.push(`stalled for ${event.ms}`);
      if (event.type === 'disk-recovered') told.push(`recovered after ${event.ms}`);
    },
  };
  const now = () => systemClock.now() + world.sleptMs;
  const watch = new StallWatch(driver, { ...systemClock, now });
  return { watch, told, world };
}

beforeEach(() => vi.useFakeTimers());
afterEach(() => vi.useRealTimers());

describe('StallWatch', () => {
  it('reports a stalled write once, and its recovery', () => {
    const { watch, told } = setup();
    watch.began();
    vi.advanceTimersByTime(999);
    expect(told).toEqual([]);
    vi.advanceTimersByTime(2001);
    expect(told).toEqual(['stalled for 1000']);
    watch.ended();
    expect(told).toEqual(['stalled for 1000', 'recovered after 3000']);
  });

  it('measures the time of each write separately', () => {
    const { watch, told } = setup();
    for (let write = 0; write < 10; write++) {
      watch.began();
      vi.advanceTimersByTime(900);
      watch.ended();
    }
    expect(told).toEqual([]);
    watch.began();
    vi.advanceTimersByTime(1000);
    expect(told).toEqual(['stalled for 1000']);
  });

  it('uses one timer for any number of writes, and none while the disk is idle', () => {
    const { watch } = setup();
    for (let write = 0; write < 100; write++) {
      watch.began();
      watch.ended();
      expect(vi.getTimerCount()).toBe(1);
    }
    vi.advanceTimersByTime(1000);
    expect(vi.getTimerCount()).toBe(0);
  });

  it('does not report a stall because its own process was suspended', () => {
    const { watch, told, world } = setup();
    watch.began();
    vi.advanceTimersByTime(500);
    world.sleptMs = 60_000;
    vi.advanceTimersByTime(500);
    expect(told).toEqual([]);
    watch.ended();
    watch.began();
    vi.advanceTimersByTime(1000);
    expect(told).toEqual(['stalled for 1000']);
  });

  it('applies a changed time limit at once', () => {
    const { watch, told, world } = setup();
    watch.began();
    vi.advanceTimersByTime(300);
    world.stallMs = 200;
    watch.changed();
    expect(told).toEqual(['stalled for 300']);
  });

  it('reports nothing after it was stopped', () => {
    const { watch, told } = setup();
    watch.began();
    watch.stop();
    vi.advanceTimersByTime(5000);
    expect(told).toEqual([]);
  });
});

import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { pass, pauseProcess } from '../test/coordination-helpers.js';
import { after } from '../test/fake-cluster.js';
import { Deadline } from './deadline.js';
import { pause } from './pause.js';
import { Waiters } from './waiters.js';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.restoreAllMocks().useRealTimers());

describe('a deadline', () => {
  it.each([0, 1, 7, 15_000])('of %i ms ends exactly then', async (ms) => {
    const start = performance.now();
    const onEnd = vi.fn<() => number>(() => performance.now() - start);
    const deadline = new Deadline(ms, onEnd);
    expect(deadline.leftMs).toBe(ms);
    await pass(20_000);
    expect(onEnd.mock.results.map(({ value }) => value as number)).toEqual([ms]);
    expect([deadline.leftMs, deadline.terms().timeoutMs]).toEqual([0, 1]);
  });

  it.each([
    [0, 750],
    [600, 250],
    [999, 250],
  ])('of a second that is blocked after %i ms has %i ms left', async (ms, leftMs) => {
    const deadline = new Deadline(1000);
    await pass(ms);
    pauseProcess(20_000);
    expect(deadline.leftMs).toBe(leftMs);
  });

  it('ends even if each of its timers is late', async () => {
    const now = performance.now.bind(performance);
    vi.spyOn(performance, 'now').mockImplementation(() => 100 * now());
    const onEnd = vi.fn<() => void>();
    const deadline = new Deadline(1000, onEnd);
    await pass(1250);
    expect([onEnd.mock.calls.length, deadline.leftMs]).toEqual([1, 0]);
  });
});

describe('a pause', () => {
  it('ends early when its signal aborts, and leaves no timer', async () => {
    const control = new AbortController();
    const paused = pause(Infinity, { signal: control.signal });
    expect(await after(60_000, paused)).toBe('open');
    control.abort();
    expect(await after(0, paused)).toBeUndefined();
    expect(vi.getTimerCount()).toBe(0);
  });

  it('in real time ends under fake timers', async () => {
    await expect(pause(1, { realTime: true })).resolves.toBeUndefined();
  });
});

it('a waiter learns whether its condition became true before its time and its signal', async () => {
  const [waiters, control] = [new Waiters(), new AbortController()];
  let value = 0;
  const all = Promise.all([
    waiters.until(() => value === 1, 100),
    waiters.until(() => value === 2, 100),
    waiters.until(() => value === 3, Infinity, control.signal),
  ]);
  value = 1;
  waiters.check();
  value = 0;
  control.abort();
  expect(await after(100, all)).toEqual([true, false, false]);
});

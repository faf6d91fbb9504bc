import { expect, test } from 'vitest';
import { RepeatFilter } from './repeat-filter.js';

function setup() {
  const clock = { now: 0 };
  return { clock, filter: new RepeatFilter(() => clock.now) };
}

test('a reason that repeats every second is reported once a minute', () => {
  const { clock, filter } = setup();
  const reportedAt: number[] = [];
  for (; clock.now < 150_000; clock.now += 1000) {
    if (filter.isNew('another cluster')) reportedAt.push(clock.now);
  }
  expect(reportedAt).toEqual([0, 60_000, 120_000]);
});

test('different reasons are reported independently', () => {
  const { filter } = setup();
  expect(['a', 'b', 'a'].map((reason) => filter.isNew(reason))).toEqual([true, true, false]);
});

test('only the latest 64 reasons are remembered', () => {
  const { filter } = setup();
  filter.isNew('first');
  for (let i = 0; i < 100; i++) filter.isNew(`reason ${i}`);
  expect(filter.isNew('first')).toBe(true);
  expect(filter.isNew('reason 99')).toBe(false);
});

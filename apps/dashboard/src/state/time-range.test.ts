import { expect, test } from 'vitest';
import { Playhead } from './playhead.svelte.js';
import { TimeRange } from './time-range.svelte.js';

const minute = 60_000;

test('the range widens with the history, from five seconds to one hour', () => {
  const range = new TimeRange(new Playhead(() => ({ from: 0, to: 0, live: true })));
  expect(range.at(1_000)).toEqual({ from: -4_000, to: 1_000 });
  expect(range.at(10 * minute)).toEqual({ from: 0, to: 10 * minute });
  expect(range.at(90 * minute)).toEqual({ from: 30 * minute, to: 90 * minute });
});

test('the range stops when the user chooses a time, and follows the present again afterwards', () => {
  const range = new TimeRange(new Playhead(() => ({ from: 0, to: minute, live: true })));
  range.seek(5_000);
  expect(range.at(2 * minute)).toEqual({ from: 0, to: minute });
  range.showPresent();
  expect(range.at(2 * minute)).toEqual({ from: 0, to: 2 * minute });
});

import { afterEach, expect, test } from 'vitest';
import { Playhead } from './playhead.svelte.js';
import { Router } from './router.svelte.js';
import { TimeInAddress } from './time-in-address.js';
import { TimeRange } from './time-range.svelte.js';

afterEach(() => window.history.replaceState(null, '', '#/'));

test.each([
  ['within the history is shown', 150, true, 150],
  ['before the history leads to live', 50, true, null],
  ['before a recording leads to its start', 50, false, 100],
])('a time in the address %s', (_, t, live, shown) => {
  window.history.replaceState(null, '', `#/cluster?t=${t}`);
  const playhead = new Playhead(() => ({ from: 100, to: 200, live }));
  new TimeInAddress(new Router(window), playhead, new TimeRange(playhead)).read();
  expect(playhead.isLive ? null : playhead.time).toBe(shown);
});

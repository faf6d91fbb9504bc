import type { History } from '../../../history/history.js';
import { type Timeline, timelineOf } from '../../../history/timeline/timeline.js';
import { withLeaders } from './leader-lines.js';
import type { FeedLine } from './line.js';
import { memberLines } from './member-lines.js';
import { networkLines } from './network-lines.js';
import { nodeLines } from './node-lines.js';
import { processLines } from './process-lines.js';
import { storeLines } from './store-lines.js';

export const maxLines = 100;

/** The latest lines about what has happened up to a time, newest first. */
export function feedOf(history: History, until: number, { withStore = true } = {}): FeedLine[] {
  return [...clusterLines(history, until), ...(withStore ? storeLines(history, until) : [])]
    .sort((one, other) => one.t - other.t)
    .slice(-maxLines)
    .reverse();
}

/** A new event makes a new timeline, so the lines are not made again for each status of a node. */
const cache = new WeakMap<Timeline, { readonly until: number; readonly lines: FeedLine[] }>();

function clusterLines(history: History, until: number): FeedLine[] {
  const timeline = timelineOf(history);
  const known = cache.get(timeline);
  if (known?.until === until) return known.lines;
  const entries = history.events.between(-Infinity, until);
  const lines = withLeaders(history, until, [
    ...processLines(timeline, until),
    ...networkLines(timeline, entries, until),
    ...memberLines(timeline, until),
    ...nodeLines(entries),
  ]);
  cache.set(timeline, { until, lines });
  return lines;
}

import type { History } from '../../../history/history.js';
import { type Timeline, timelineOf } from '../../../history/timeline/timeline.js';
import { listsKnownFeatures } from './known-features.js';
import { withLeaders } from './leader-lines.js';
import type { FeedLine } from './line.js';
import { memberLines } from './member-lines.js';
import { networkLines } from './network-lines.js';
import { nodeLines } from './node-lines.js';
import { processLines } from './process-lines.js';
import { roomLines } from './room-lines.js';
import { storeLines } from './store-lines.js';
import { awaitsRejoin, volumeLines } from './volume-lines.js';

export const maxLines = 100;

/** Whether the writes of clients have caused a line. */
export const isOfWrites = ({ kind }: FeedLine): boolean => kind === 'store' || kind === 'snapshot';

/** The latest lines up to a time, newest first. Lines of writes have their own limit, so they push out no others. */
export function feedOf(history: History, until: number, { withStore = true } = {}): FeedLine[] {
  let [writes, others] = [0, 0];
  return withDistinctKeys([
    ...clusterLines(history, until),
    ...roomLines(history, until, withStore),
    ...(withStore ? storeLines(history, until) : []),
  ])
    .sort((one, other) => one.t - other.t)
    .reverse()
    .filter((line) => (isOfWrites(line) ? writes++ : others++) < maxLines);
}

/** Keys contain times, which can coincide. Svelte throws on a repeated key. */
function withDistinctKeys(lines: readonly FeedLine[]): FeedLine[] {
  const counts = new Map<string, number>();
  return lines.map((line) => {
    const count = counts.get(line.key) ?? 0;
    counts.set(line.key, count + 1);
    return count === 0 ? line : { ...line, key: `${line.key}#${count}` };
  });
}

/** A new event makes a new timeline, so the lines are not made again for each status of a node. */
const cache = new WeakMap<Timeline, { readonly until: number; readonly lines: FeedLine[] }>();

function clusterLines(history: History, until: number): FeedLine[] {
  const timeline = timelineOf(history);
  const known = cache.get(timeline);
  if (known?.until === until) return known.lines;
  const entries = history.events
    .between(-Infinity, until)
    .filter((entry) => !awaitsRejoin(entry, history) && !listsKnownFeatures(entry, history));
  const openedAt = history.span?.from ?? -Infinity;
  const lines = withLeaders(history, until, [
    ...processLines(timeline, until),
    ...volumeLines(history, until),
    ...networkLines(timeline, entries, until),
    ...memberLines(timeline, until),
    // A busy node has dropped routine events between all its older events.
    ...nodeLines(entries.filter(({ kind, t }) => kind !== 'gap' || t >= openedAt)),
  ]);
  cache.set(timeline, { until, lines });
  return lines;
}

import type { LogIndex } from '../../core/entry.js';

const epochMs = Date.UTC(2026, 0, 1);
const entriesPerMs = 20;
const gap = 1_000_000_000;
/** Requests can name indexes up to 2 ** 46. A wrong clock must leave half of them. */
const highestByClock = 2 ** 45;

/**
 * The index after which a restored or recovered cluster continues. Clients may still hold indexes that the old cluster
 * gave out after `lastIndex`, as versions or fencing tokens, so these must not be used again. The clock's index grows faster
 * than a cluster's, so it is above those of all earlier restores too. A gap on top of it would put the cluster ahead of
 * the next restore, so the gap only replaces a clock that is behind.
 */
export function indexAfterGap(lastIndex: LogIndex, nowMs: number): LogIndex {
  const byClock = Math.min(Math.floor(nowMs - epochMs) * entriesPerMs, highestByClock);
  return byClock > Math.max(lastIndex, gap) ? byClock : lastIndex + gap;
}

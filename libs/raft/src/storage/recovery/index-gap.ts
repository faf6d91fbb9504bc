import type { LogIndex } from '../../core/entry.js';

const epochMs = Date.UTC(2026, 0, 1);
const entriesPerMs = 20;
const leastGap = 1_000_000_000;
/** Requests can name indexes up to 2 ** 46. A wrong clock must leave half of them. */
const highestByClock = 2 ** 45;

/**
 * The index after which a restored or recovered cluster continues. Clients may still hold indexes that the old cluster
 * gave out after `lastIndex`, as versions or fencing tokens, so these must not be used again. The result grows with the
 * clock, because one backup may be restored several times.
 */
export function indexAfterGap(lastIndex: LogIndex, nowMs: number): LogIndex {
  const byClock = Math.min(Math.floor(nowMs - epochMs) * entriesPerMs, highestByClock);
  return Math.max(lastIndex + leastGap, byClock);
}

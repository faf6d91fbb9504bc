import { type Entry, entrySize, type LogIndex } from '../../core/entry.js';
import type { Limits } from '../../core/options.js';

/** Counts the entries that were applied since some moment. */
export class LogGrowth {
  entries = 0;
  bytes = 0;
  lastIndex: LogIndex = 0;

  add(entry: Entry): void {
    this.entries++;
    this.bytes += entrySize(entry);
    this.lastIndex = entry.index;
  }

  /** 1 when the entries reach `snapshotEntries` or `snapshotBytes`. */
  shareOf({ snapshotEntries, snapshotBytes }: Limits): number {
    return Math.max(this.entries / snapshotEntries, this.bytes / snapshotBytes);
  }
}

/**
 * Whether the log has grown enough since a snapshot of `lastBytes` for the next one: see `Limits.snapshotPercent`.
 * @param turn the member's place among the members, in [0, 1)
 */
export function isSnapshotDue(
  growth: LogGrowth,
  lastBytes: number,
  limits: Limits,
  turn: number,
): boolean {
  if (growth.entries === 0) return false;
  if (!limits.snapshotPercent) return growth.shareOf(limits) >= 1;
  const allowedBytes = (lastBytes * limits.snapshotPercent) / 100;
  const share = Math.min(growth.shareOf(limits), growth.bytes / allowedBytes);
  // The indexes are divided into rounds, in which each member has its turn. A round fits into half of the log's limit.
  // Its length is a power of two, so that members with similar counts get the same one without any message.
  const half = growth.entries / share / 2;
  const round = 2 ** Math.floor(Math.log2(half));
  const earliest = growth.lastIndex - growth.entries + half;
  return growth.lastIndex >= (Math.ceil(earliest / round - turn) + turn) * round;
}

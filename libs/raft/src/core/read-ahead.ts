import type { LogIndex } from './entry.js';
import { EntryBatch } from './entry-batch.js';
import type { Limits } from './options.js';

/** The entries that the leader has read from its disk for one follower. Holds the result of one read at most. */
export class ReadAhead {
  /** The first index of the read that is running; null for none. */
  reading: LogIndex | null = null;
  /** Number of failed reads since the last one that succeeded. */
  failures = 0;
  /** After a failure, the next read waits for the response to a heartbeat. */
  isPaused = false;
  private entries = EntryBatch.none;

  /** The entries of an append request that starts at `from`. None if they must be read first. */
  batch(from: LogIndex, { maxAppendBytes, maxAppendEntries }: Limits): EntryBatch {
    const { entries } = this;
    const start = entries.length === 0 ? -1 : from - entries.indexAt(0);
    if (start < 0 || start >= entries.length) return EntryBatch.none;
    const allowed = entries.slice(start, Math.min(entries.length, start + maxAppendEntries));
    return allowed.slice(0, Math.max(1, allowed.fitting(maxAppendBytes)));
  }

  succeeded(entries: EntryBatch): void {
    this.entries = entries;
    this.failures = 0;
  }

  failed(): void {
    this.failures++;
    this.isPaused = true;
  }

  release(): void {
    this.entries = EntryBatch.none;
  }
}

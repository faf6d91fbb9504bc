import type { LogIndex } from '../../core/entry.js';
import type { EntryBatch } from '../../core/entry-batch.js';
import type { FrameIndex } from './frame-index.js';
import type { FreeFiles, StoredSegment } from './free-files.js';
import { type LogPlace, readEntries } from './read-entries.js';

const minFreeFiles = 4;
/** A log that is found at the start may have grown under other limits. Only this much of it predicts the next log. */
const predictiveBytes = 64 * 1024 * 1024;

/** The segments that make up the log, from the first to the one that is being written. */
export class LiveSegments {
  /** Removed segments that followers still need, oldest first. A start deletes their files without reading them. */
  private kept: { readonly segment: StoredSegment; readonly lastIndex: LogIndex }[] = [];
  /** The segments up to this number do not count for the files that are kept for reuse. */
  private readonly lastSurplus: number;

  constructor(
    private readonly place: LogPlace & { readonly segmentBytes: number },
    private segments: readonly StoredSegment[],
    private readonly free: FreeFiles,
    readonly index: FrameIndex,
  ) {
    this.lastSurplus = this.last - predictiveBytes / place.segmentBytes;
  }

  /** Number of the last segment, 0 if there is none. */
  get last(): number {
    return this.segments.at(-1)?.number ?? 0;
  }

  /** Adds a new last segment. It replaces an abandoned one with the same number. */
  add(segment: StoredSegment): void {
    const before = this.segments.filter(({ number }) => number < segment.number);
    this.segments = [...before, segment];
  }

  /**
   * Removes the first segments as long as all their entries are at or below `upTo`, but never the last segment.
   * Each removal is durable before the next one starts, so a crash leaves no gap.
   * Those with entries after `keepAfter` can still be read.
   * @throws StorageError
   */
  async compact(upTo: LogIndex, keepAfter: LogIndex): Promise<void> {
    // Until the next snapshot, the log will need about as many files as it has now.
    const counted = this.segments.filter(({ number }) => number > this.lastSurplus);
    const needed = Math.max(minFreeFiles, counted.length);
    for (;;) {
      const [first, second] = this.segments;
      // `second.before.last` is the last entry of the first segment.
      if (first === undefined || second === undefined || second.before.last.index > upTo) break;
      await this.free.remove(first);
      this.segments = this.segments.filter((segment) => segment !== first);
      this.kept.push({ segment: first, lastIndex: second.before.last.index });
      await this.release(keepAfter);
    }
    await this.release(keepAfter);
    await this.free.limit(needed);
  }

  /** See `LogStore.readEntries`. */
  read(from: LogIndex, maxBytes: number): Promise<EntryBatch> {
    return readEntries(this.place, this.index, from, maxBytes);
  }

  private async release(upTo: LogIndex): Promise<void> {
    for (let [first] = this.kept; first !== undefined; [first] = this.kept) {
      if (first.lastIndex > upTo) return;
      this.index.drop(first.segment.number);
      await this.free.add(first.segment);
      this.kept = this.kept.filter((other) => other !== first);
    }
  }
}

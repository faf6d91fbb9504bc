import type { LogIndex } from '../../core/entry.js';
import type { FreeFiles, StoredSegment } from './free-files.js';

const minFreeFiles = 4;

/** The segments that make up the log, from the first to the one that is being written. */
export class LiveSegments {
  private readonly free: FreeFiles;
  private segments: readonly StoredSegment[];

  constructor(segments: readonly StoredSegment[], free: FreeFiles) {
    this.segments = segments;
    this.free = free;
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
   * @throws StorageError
   */
  async compact(upTo: LogIndex): Promise<void> {
    // Until the next snapshot, the log will need about as many files as it has now.
    const needed = Math.max(minFreeFiles, this.segments.length);
    for (;;) {
      const [first, second] = this.segments;
      // `second.before.last` is the last entry of the first segment.
      if (first === undefined || second === undefined || second.before.last.index > upTo) break;
      await this.free.add(first);
      this.segments = this.segments.filter((segment) => segment !== first);
    }
    await this.free.limit(needed);
  }
}

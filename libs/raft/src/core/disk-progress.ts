import type { LogIndex } from './entry.js';

/** Why the disk of this node accepts no writes: it is full, writes fail, or a write does not end. */
export type StorageFault = 'full' | 'failed' | 'stalled';

interface PendingWrite {
  readonly id: number;
  /** After this write, the log on disk matches the in-memory log up to this index. */
  lastIndex: LogIndex;
}

/** Tracks which part of the log is durable on this node's disk. Writes complete in the order of their ids. */
export class DiskProgress {
  /** Id of the latest write. Increases by one with each write. */
  lastWrite = 0;
  /** The log on disk matches the in-memory log up to this index. Never exceeds the last index of the log. */
  durableIndex: LogIndex;
  /** Id of the last completed write. */
  private durableWrite = 0;
  private readonly pending: PendingWrite[] = [];

  constructor(durableIndex: LogIndex) {
    this.durableIndex = durableIndex;
  }

  /** Registers a write after which the log on disk ends at `lastIndex`. Returns its id. */
  writing(lastIndex: LogIndex): number {
    this.pending.push({ id: ++this.lastWrite, lastIndex });
    return this.lastWrite;
  }

  /** The log was truncated. Pending writes may still contain the removed entries, which must not count as durable. */
  truncated(from: LogIndex): void {
    this.durableIndex = Math.min(this.durableIndex, from - 1);
    for (const write of this.pending) write.lastIndex = Math.min(write.lastIndex, from - 1);
  }

  /** This write and all before it have completed. Ignores ids that were never assigned. */
  persisted(write: number): void {
    if (write > this.lastWrite) return;
    this.durableWrite = Math.max(this.durableWrite, write);
    while (this.pending[0] !== undefined && this.pending[0].id <= write) {
      this.durableIndex = this.pending[0].lastIndex;
      this.pending.shift();
    }
  }

  isDurable(write: number): boolean {
    return write <= this.durableWrite;
  }
}

import type { LogWrite } from '../core/effects.js';
import type { HardState, LogIndex } from '../core/entry.js';
import { EntryList } from '../core/entry-list.js';
import { EntryBatch } from '../core/entry-batch.js';
import type { LogBase } from '../core/snapshot.js';
import { blankLog, checkFollows } from './log-summary.js';
import type { LogBefore, LogSummary } from './log-summary.js';

/** The state of a log after all its writes: term and vote, commit index and entries. */
export class LogImage {
  hardState: HardState;
  /** The last entry that is not in `entries`: `entries` starts at `base.index + 1`. */
  base: LogBase;
  commitIndex: LogIndex;
  entries = new EntryList();

  /** Entries up to `last` are missing because they were compacted, so they are committed. */
  constructor({ hardState, last }: LogBefore = blankLog) {
    this.hardState = hardState;
    this.base = last;
    this.commitIndex = last.index;
  }

  get lastIndex(): LogIndex {
    return this.base.index + this.entries.length;
  }

  get summary(): LogSummary {
    const { hardState, commitIndex } = this;
    const { index, term } = this.entries.at(this.entries.length - 1) ?? this.base;
    return { hardState, last: { index, term }, commitIndex };
  }

  /** @throws RangeError for a gap, with the writes before it applied. */
  apply(batch: readonly LogWrite[]): void {
    for (const write of batch) {
      this.hardState = write.hardState ?? this.hardState;
      if (write.base !== null) this.startAfter(write.base);
      this.append(EntryBatch.of(write.entries));
      this.commit(write.commit);
    }
  }

  /** Drops all entries. Those up to this one are committed and covered by a snapshot. */
  startAfter({ index, term }: LogBase): void {
    this.base = { index, term };
    this.entries = new EntryList();
    this.commit(index);
  }

  /**
   * The entries replace all that have the index of the first one or a higher one. If the first one is not
   * above the base, it has been compacted since it was written, so it becomes the base.
   * @throws RangeError for a gap
   */
  append(run: EntryBatch): void {
    checkFollows(this.lastIndex, run);
    const first = run.at(0);
    if (first === undefined) return;
    if (first.index <= this.base.index) {
      this.startAfter(first);
      this.entries.append(run.slice(1, run.length));
      return;
    }
    this.entries.truncate(first.index - this.base.index - 1);
    this.entries.append(run);
  }

  commit(index: LogIndex): void {
    this.commitIndex = Math.max(this.commitIndex, index);
  }

  /** Drops the entries up to this index. */
  compact(upTo: LogIndex): void {
    const last = this.entries.at(upTo - this.base.index - 1);
    if (last === undefined) return;
    this.entries.drop(last.index - this.base.index);
    this.base = { index: last.index, term: last.term };
  }
}

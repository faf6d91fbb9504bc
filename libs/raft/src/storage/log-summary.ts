import type { LogWrite } from '../core/effects.js';
import type { HardState, LogIndex } from '../core/entry.js';
import { EntryBatch } from '../core/entry-batch.js';
import { noBase } from '../core/snapshot.js';
import type { LogBase } from '../core/snapshot.js';

/** How a log ended, for a segment that continues it. */
export interface LogBefore {
  readonly hardState: HardState;
  /** The last entry, or the log's base if it has no entries. */
  readonly last: LogBase;
}

/** The part of a log's state that is needed to append to it. */
export interface LogSummary extends LogBefore {
  readonly commitIndex: LogIndex;
}

export const blankLog: LogSummary = {
  hardState: { term: 0, votedFor: null },
  last: noBase,
  commitIndex: 0,
};

/** The summary after these writes. @throws RangeError when they would leave a gap. */
export function summaryAfter(before: LogSummary, batch: readonly LogWrite[]): LogSummary {
  let { hardState, last, commitIndex } = before;
  for (const write of batch) {
    hardState = write.hardState ?? hardState;
    last = write.base ?? last;
    const run = EntryBatch.of(write.entries);
    checkFollows(last.index, run);
    if (run.length > 0) last = lastOf(run);
    commitIndex = Math.max(commitIndex, write.commit, write.base?.index ?? 0);
  }
  return { hardState, last, commitIndex };
}

/** @throws RangeError when there is a gap before or between these entries */
export function checkFollows(lastIndex: LogIndex, run: EntryBatch): void {
  let end = lastIndex;
  for (let position = 0; position < run.length; position++) {
    const index = run.indexAt(position);
    if (index < 1 || index > end + 1 || (position > 0 && index !== end + 1)) {
      throw new RangeError(`entry ${index} cannot follow a log that ends at ${end}`);
    }
    end = index;
  }
}

function lastOf(run: EntryBatch): LogBase {
  const position = run.length - 1;
  return { index: run.indexAt(position), term: run.termAt(position) };
}

import type { TimedTrace } from '../../../history/logs/log-history.js';
import type { NodeHistory } from '../../../history/node-history.js';

/** When a node had an entry, page time; null for a step that has not happened or was not traced. */
export interface EntryTimes {
  readonly id: string;
  readonly appended: number | null;
  readonly durable: number | null;
  readonly committed: number | null;
  readonly applied: number | null;
}

/**
 * When a node stored, committed and applied an entry, up to a time.
 * @param term of the entry: another one may have had its index before
 */
export function entryTimes(node: NodeHistory, index: number, term: number, t: number): EntryTimes {
  const records = node.trace.all();
  const until = node.trace.countUntil(t);
  const appendedAt = lastWrite(records, until, index, term);
  const from = appendedAt ?? 0;
  const reached = (mark: 'durable' | 'commit' | 'applied'): number | null => {
    // The first known mark may report a step that happened long before.
    let before = appendedAt !== null;
    for (let at = from; at < until; at++) {
      const timed = records[at];
      if (timed?.record.kind !== 'mark') continue;
      if (timed.record[mark] >= index) return before ? timed.t : null;
      before = true;
    }
    return null;
  };
  return {
    id: node.id,
    appended: appendedAt === null ? null : (records[appendedAt]?.t ?? null),
    durable: reached('durable'),
    committed: reached('commit'),
    applied: reached('applied'),
  };
}

/** Where in the trace the entry was written for the last time; null if that was not traced. */
function lastWrite(
  records: readonly TimedTrace[],
  until: number,
  index: number,
  term: number,
): number | null {
  for (let at = until - 1; at >= 0; at--) {
    const record = records[at]?.record;
    if (record?.kind !== 'log') continue;
    const wrote = record.runs.some(([from, to, of]) => from <= index && index <= to && of === term);
    // A record of the whole log does not say when an entry was written.
    if (wrote) return record.whole ? null : at;
  }
  return null;
}

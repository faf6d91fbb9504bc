import type { NodeLog } from '../../../history/logs/node-log.js';

/** One entry, or consecutive entries that only keep time. */
export interface Column {
  readonly from: number;
  readonly to: number;
}

/** The first of the entries up to `index` that only keep time; `index + 1` if that one does more. */
export type FoldStart = (log: NodeLog, index: number) => number;

/** The columns that end with the entry `last`. Where the logs are too short for that, later indexes follow. */
export function columnsOf(
  logs: readonly NodeLog[],
  last: number,
  count: number,
  foldStart: FoldStart,
): Column[] {
  const columns: Column[] = [];
  for (let to = last; to >= 1 && columns.length < count;) {
    // Logs can differ at an index, and a fold must hide no entry of any of them.
    const starts = logs.flatMap((log) => {
      const index = Math.min(to, log.last);
      return index < log.first ? [] : Math.max(log.first, foldStart(log, index));
    });
    const from = starts.length === 0 ? to : Math.min(to, Math.max(...starts));
    columns.unshift({ from, to });
    to = from - 1;
  }
  for (let to = last + 1; columns.length < count; to++) columns.push({ from: to, to });
  return columns;
}

export const contains = ({ from, to }: Column, index: number | null | undefined): boolean =>
  typeof index === 'number' && from <= index && index <= to;

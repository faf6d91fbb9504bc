import { type Configuration, decodeConfiguration } from '../core/configuration.js';
import type { Entry, EntryType, LogIndex, Term } from '../core/entry.js';
import type { RaftLog } from '../core/log.js';
import { decodeSessionEntry } from '../replica/sessions/session-entry.js';
import { must } from '../driver/settings.js';

/** An entry of the log, for inspection. Its bytes are shared with the log: do not change them. */
export interface LoggedEntry {
  readonly index: LogIndex;
  readonly term: Term;
  readonly type: EntryType;
  readonly bytes: number;
  /** The command for the state machine, with or without a session or key. null for entries without one. */
  readonly command: Uint8Array | null;
  /** Instead of `command`, for an entry in which several commands share an index. */
  readonly commands?: readonly Uint8Array[];
  readonly configuration: Configuration | null;
}

/** Consecutive entries of one term. */
export type LogRun = readonly [from: LogIndex, to: LogIndex, term: Term];

const maxEntries = 1000;
const maxRuns = 1000;

/** Read access to this node's own log. It includes entries that are not committed. */
export class LogView {
  constructor(private readonly log: Pick<RaftLog, 'base' | 'lastIndex' | 'termAt' | 'between'>) {}

  /**
   * Returns at most `limit` entries, starting at `from`, or at the log's first entry if that is later.
   * @param limit 1 to 1000
   * @throws RaftError `invalid-argument`
   */
  entries(from: LogIndex, limit = 100): readonly LoggedEntry[] {
    must(Number.isSafeInteger(from) && from >= 0, 'from', 'an index of the log');
    must(isCount(limit, maxEntries), 'limit', `a whole number from 1 to ${maxEntries}`);
    const start = Math.max(from, this.log.base.index + 1);
    return [...this.log.between(start, start + limit - 1)].map(toLoggedEntry);
  }

  /**
   * Returns the ranges of entries that have the same term: the latest ones, at most `limit`, in the order of the log.
   * @param limit 1 to 1000
   * @throws RaftError `invalid-argument`
   */
  runs(limit = 64): readonly LogRun[] {
    must(isCount(limit, maxRuns), 'limit', `a whole number from 1 to ${maxRuns}`);
    const runs: LogRun[] = [];
    let to = this.log.lastIndex;
    while (to > this.log.base.index && runs.length < limit) {
      const term = this.log.termAt(to) ?? 0;
      const from = this.startOf(term, to);
      runs.unshift([from, to, term]);
      to = from - 1;
    }
    return runs;
  }

  /** The first entry of the term that the entry at `to` has. Terms never decrease along a log (paper §5.3). */
  private startOf(term: Term, to: LogIndex): LogIndex {
    let [low, high] = [this.log.base.index + 1, to];
    while (low < high) {
      const middle = Math.floor((low + high) / 2);
      if ((this.log.termAt(middle) ?? 0) < term) low = middle + 1;
      else high = middle;
    }
    return low;
  }
}

function toLoggedEntry({ index, term, type, data }: Entry): LoggedEntry {
  return {
    index,
    term,
    type,
    bytes: data.length,
    ...commandsOf(type, data),
    configuration: type === 'configuration' ? decodeConfiguration(data) : null,
  };
}

function commandsOf(type: EntryType, data: Uint8Array): Pick<LoggedEntry, 'command' | 'commands'> {
  if (type === 'command') return { command: data };
  const content = type === 'session' ? decodeSessionEntry(data) : null;
  if (content?.type === 'list') {
    return { command: null, commands: content.commands.map((command) => command.data) };
  }
  return {
    command: content?.type === 'command' || content?.type === 'keyed' ? content.data : null,
  };
}

function isCount(value: number, most: number): boolean {
  return Number.isSafeInteger(value) && value >= 1 && value <= most;
}

import type { LogEntry } from '@quorate/contract';
import { keepsTime } from './log-cells.js';
import { type Column, contains } from './log-columns.js';

const capacity = 1_000;
/** This many unread entries count as part of the fold before them. Otherwise each new one would shift all columns. */
export const assumedEntries = 12;

/** Only one entry of each fold is kept. */
type Known = Column & { readonly entry: LogEntry; readonly isFinal: boolean };

/** The contents of the entries that the page has shown. Index and term identify an entry on all nodes (paper §5.3). */
export class EntryContents {
  #known = $state.raw<readonly Known[]>([]);

  /** Counts the reads that have added something. */
  version = $state(0);

  entry(index: number, term: number): LogEntry | null {
    return find(this.#known, index, term)?.entry ?? null;
  }

  /** An entry that was read before it was applied is read once more, for its effect. */
  needsRead(index: number, term: number, applied: number): boolean {
    const known = find(this.#known, index, term);
    return !known || (!known.isFinal && index <= applied);
  }

  /** See `FoldStart`. */
  foldStart(index: number, term: number): number {
    for (let at = index; at >= index - assumedEntries; at--) {
      const known = find(this.#known, at, term);
      if (known) return keepsTime(known.entry) ? known.from : index + 1;
    }
    return index + 1;
  }

  /** @param applied up to here, the node had applied its log before it was asked */
  add(entries: readonly LogEntry[], applied: number): void {
    let all = this.#known;
    for (const entry of entries) {
      const { index, term } = entry;
      const isFinal = index <= applied || entry.effects !== undefined || keepsTime(entry);
      const former = find(all, index, term);
      if (former && (former.isFinal || !isFinal)) continue;
      const [before, after] = [index - 1, index + 1]
        .map((at) => find(all, at, term))
        .map((known) => (known && keepsTime(known.entry) && keepsTime(entry) ? known : null));
      const added = { from: before?.from ?? index, to: after?.to ?? index, entry, isFinal };
      all = [...all.filter((known) => ![former, before, after].includes(known)), added];
    }
    if (all === this.#known) return;
    this.#known = all.slice(-capacity);
    this.version++;
  }
}

const find = (all: readonly Known[], index: number, term: number) =>
  all.findLast((known) => contains(known, index) && known.entry.term === term);

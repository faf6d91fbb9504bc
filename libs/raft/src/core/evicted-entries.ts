import type { LogIndex, Term } from './entry.js';
import type { EntryBatch } from './entry-batch.js';
import type { LogBase } from './snapshot.js';

/** Consecutive entries of one term that were evicted from memory together. `index` is that of the last one. */
export interface Span extends LogBase {
  readonly size: number;
}

/**
 * What the log remembers about entries that were evicted from memory and exist only on disk: their terms and approximate sizes.
 * All of them are committed and durable.
 */
export class EvictedEntries {
  /** In order. The first one starts after `base`. */
  private spans: Span[] = [];

  /** @param base the entry before the first one */
  constructor(public base: LogBase) {}

  get lastIndex(): LogIndex {
    return (this.spans.at(-1) ?? this.base).index;
  }

  add(span: Span): void {
    this.spans.push(span);
  }

  /** undefined before the base and after the last entry. */
  termAt(index: LogIndex): Term | undefined {
    if (index <= this.base.index) return index === this.base.index ? this.base.term : undefined;
    return this.spans.find((span) => span.index >= index)?.term;
  }

  /** Whether these are the entries from `from` on. An index and a term identify an entry (paper §5.3). */
  matches(from: LogIndex, entries: EntryBatch): boolean {
    let position = 0;
    for (const { index: last, term } of this.spans) {
      for (; position < entries.length && from + position <= last; position++) {
        if (entries.indexAt(position) !== from + position) return false;
        if (entries.termAt(position) !== term) return false;
      }
    }
    return position > 0 && position === entries.length;
  }

  /** The lowest base with which the spans that end up to `index` have at most `maxBytes`. */
  baseKeeping(maxBytes: number, index: LogIndex): LogIndex {
    let size = 0;
    for (const span of this.spans.toReversed()) {
      if (span.index <= index) size += span.size;
      if (size > maxBytes) return span.index;
    }
    return this.base.index;
  }

  /** Forgets the entries up to `index`. Ignored if there is no such entry. */
  drop(index: LogIndex): void {
    const term = this.termAt(index);
    if (term === undefined) return;
    this.base = { index, term };
    this.spans = this.spans.filter((span) => span.index > index);
  }
}

import type { TraceBatch, TraceRecord } from '@quorate/contract';
import type { ItemsAfter } from '@quorate/raft/internals';

export interface TraceSource {
  readonly run: string;
  /** The records that a reader receives first. */
  readonly start: TraceRecord[];
  /** Sequence number of the last record that the reader does not need. */
  readonly seq: number;
  after(seq: number, limit: number): ItemsAfter<TraceRecord>;
  /** Called when the reader is closed. */
  closed(): void;
}

/** A reader of the trace with its position. */
export class TraceReader {
  #start: TraceRecord[];
  #seq: number;

  constructor(private readonly source: TraceSource) {
    this.#start = source.start;
    this.#seq = source.seq;
  }

  /** The next records, or null if there are none. The first batch may have a few more than `limit`. */
  next(limit: number): TraceBatch | null {
    const { items, dropped, seq } = this.source.after(this.#seq, limit);
    this.#seq = seq;
    const all = [...this.#start, ...items];
    this.#start = [];
    return all.length === 0 && dropped === 0
      ? null
      : { run: this.source.run, dropped, records: all };
  }

  close(): void {
    this.source.closed();
  }
}

import type { TraceRecord } from '@quorate/contract';

const CAPACITY = 8192;

/** The records after a position. */
export interface RecordsAfter {
  readonly records: TraceRecord[];
  /** Number of records after the position that were already discarded. */
  readonly dropped: number;
  /** Sequence number of the last of these records. */
  readonly seq: number;
}

/** Stores the latest records of the trace, for readers with different speeds. */
export class TraceRing {
  readonly #records: TraceRecord[] = [];
  #lastSeq = 0;

  constructor(private readonly capacity = CAPACITY) {}

  /** Sequence number of the latest record; the first one has 1. */
  get lastSeq(): number {
    return this.#lastSeq;
  }

  push(record: TraceRecord): void {
    this.#lastSeq += 1;
    this.#records[this.#lastSeq % this.capacity] = record;
  }

  /** Returns at most `limit` records with a higher sequence number than `seq`. */
  after(seq: number, limit: number): RecordsAfter {
    const from = Math.max(seq, this.#lastSeq - this.capacity);
    const to = Math.min(this.#lastSeq, from + limit);
    const records: TraceRecord[] = [];
    for (let next = from + 1; next <= to; next++) {
      const record = this.#records[next % this.capacity];
      if (record !== undefined) records.push(record);
    }
    return { records, dropped: from - seq, seq: to };
  }

  /** Frees the memory when there are no readers. Sequence numbers start again with 1. */
  clear(): void {
    this.#records.length = 0;
    this.#lastSeq = 0;
  }
}

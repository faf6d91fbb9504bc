import type { Entries, Entry, EntryType, Term } from './entry.js';
import { EntryBatch } from './entry-batch.js';

/** A batch below both of these limits is small. Small batches are merged once they have `smallEntries` entries together. */
const smallEntries = 128;
const smallBytes = 8 * 1024;

/**
 * A batch and its place in the list. A place is an offset from the first entry that was ever in the list, so dropping entries
 * does not change it.
 */
interface Piece {
  readonly run: EntryBatch;
  /** Place of the first entry of the batch. */
  readonly start: number;
  /** Size of all entries before this batch, counted from place 0. */
  readonly sizeBefore: number;
}

/**
 * A list of entries with positions from 0 on. It can have millions of entries, so it keeps them in the batches in which they
 * were appended, without an object for each. Small batches are merged.
 */
export class EntryList implements Entries {
  /** In order and without gaps. */
  private readonly pieces: Piece[] = [];
  /** Place of the first entry that was not dropped. */
  private first = 0;
  /** Place after the last entry. */
  private end = 0;
  /** Index of the first piece of those at the end that are small and not merged yet. */
  private small = 0;

  /** Creates a list. The caller must not change the entries afterwards. */
  static of(entries: Entries): EntryList {
    if (entries instanceof EntryList) return entries;
    const list = new EntryList();
    list.append(EntryBatch.of(entries));
    return list;
  }

  get length(): number {
    return this.end - this.first;
  }

  at(position: number): Entry | undefined {
    const piece = this.pieceAt(position);
    return piece?.run.at(this.first + position - piece.start);
  }

  termAt(position: number): Term | undefined {
    const piece = this.pieceAt(position);
    return piece?.run.termAt(this.first + position - piece.start);
  }

  /** Size of all entries for limits of memory and messages. */
  get size(): number {
    return this.sizeBetween(0, this.length);
  }

  /** Size of the entries from position `start` up to, but not including, `end`. */
  sizeBetween(start: number, end: number): number {
    return this.sizeUpTo(this.first + end) - this.sizeUpTo(this.first + start);
  }

  *[Symbol.iterator](): Generator<Entry> {
    for (const run of this.between(0, this.length)) yield* run;
  }

  /** The entries of one type. Creates no objects for the others. */
  ofType(type: EntryType): readonly Entry[] {
    return [...this.between(0, this.length)].flatMap((run) => run.ofType(type));
  }

  /** The entries from position `start` up to, but not including, `end`. Not affected by later changes of this list. */
  slice(start: number, end: number): EntryList {
    const list = new EntryList();
    for (const run of this.between(start, end)) list.push(run);
    return list;
  }

  /** Up to `maxCount` entries from `start` on with at most `maxBytes`, but at least one if there is one. */
  batch(start: number, maxBytes: number, maxCount: number): EntryBatch {
    const runs: EntryBatch[] = [];
    let left = maxBytes;
    for (const run of this.between(start, start + maxCount)) {
      const count = Math.max(run.fitting(left), runs.length === 0 ? 1 : 0);
      if (count > 0) runs.push(run.slice(0, count));
      if (count < run.length) break;
      left -= run.size;
    }
    return EntryBatch.join(runs);
  }

  append(run: EntryBatch): void {
    if (run.length === 0) return;
    if (run.length >= smallEntries || run.bytes.length >= smallBytes) {
      this.mergeSmall();
      this.push(run.compacted());
      this.small = this.pieces.length;
    } else {
      this.push(run);
      if (this.end - (this.pieces[this.small]?.start ?? 0) >= smallEntries) this.mergeSmall();
    }
  }

  /** Keeps only the first `length` entries. */
  truncate(length: number): void {
    const place = this.first + length;
    while (this.end > place) {
      const last = this.pieces.pop();
      this.end = last?.start ?? 0;
      if (last !== undefined && this.end < place) this.push(last.run.slice(0, place - this.end));
    }
    this.small = Math.min(this.small, this.pieces.length);
  }

  /** Removes the first `count` entries. */
  drop(count: number): void {
    this.first += count;
    const pieces = this.length === 0 ? this.pieces.length : this.indexOf(this.first);
    this.pieces.splice(0, pieces);
    this.small = Math.max(0, this.small - pieces);
  }

  private push(run: EntryBatch): void {
    const sizeBefore = this.sizeUpTo(this.end);
    this.pieces.push({ run, start: this.end, sizeBefore });
    this.end += run.length;
  }

  private mergeSmall(): void {
    const [first, ...others] = this.pieces.splice(this.small);
    if (first === undefined) return;
    this.end = first.start;
    this.push(EntryBatch.join([first, ...others].map(({ run }) => run)).compacted());
    this.small = this.pieces.length;
  }

  /** The entries from position `start` up to, but not including, `end`, as batches. */
  private *between(start: number, end: number): Generator<EntryBatch> {
    const from = this.first + start;
    const to = Math.min(this.first + end, this.end);
    for (let at = this.indexOf(from); from < to; at++) {
      const piece = this.pieces[at];
      if (piece === undefined || piece.start >= to) return;
      yield piece.run.slice(from - piece.start, to - piece.start);
    }
  }

  private pieceAt(position: number): Piece | undefined {
    const exists = position >= 0 && position < this.length;
    return exists ? this.pieces[this.indexOf(this.first + position)] : undefined;
  }

  /** Index of the last piece that starts at this place or before it. */
  private indexOf(place: number): number {
    let low = 0;
    let high = this.pieces.length - 1;
    while (low < high) {
      const middle = Math.ceil((low + high) / 2);
      if ((this.pieces[middle]?.start ?? 0) <= place) low = middle;
      else high = middle - 1;
    }
    return low;
  }

  private sizeUpTo(place: number): number {
    const piece = this.pieces[this.indexOf(place)];
    return piece === undefined ? 0 : piece.sizeBefore + piece.run.sizeOf(place - piece.start);
  }
}

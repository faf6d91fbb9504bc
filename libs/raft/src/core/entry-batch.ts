import {
  type Entries,
  type Entry,
  entryOverhead,
  type EntryType,
  type LogIndex,
  type Term,
} from './entry.js';

/**
 * The encoding of an entry, which is the same in memory, on disk and in messages:
 * index u48, term u48, type u8, length of data u32, data. Little-endian.
 */
const headerBytes = 17;
const termOffset = 6;
const typeOffset = 12;
const lengthOffset = 13;
const maxRunBytes = 1024 ** 3;
const types: readonly EntryType[] = ['command', 'configuration', 'noop', 'session'];

/**
 * Consecutive encoded entries. An entry is encoded only once: log, disk and peers use the same bytes. This also avoids one
 * object per entry, which the garbage collector would have to process.
 */
export class EntryBatch implements Entries {
  static readonly none = EntryBatch.of([]);

  private readonly view: DataView;

  private constructor(
    private readonly buffer: Uint8Array,
    /** The offset of each entry in the buffer, and the offset after the last one. */
    private readonly marks: Uint32Array,
  ) {
    this.view = new DataView(buffer.buffer, buffer.byteOffset, buffer.byteLength);
  }

  /**
   * Encodes entries. Returns the same object if they are a batch already.
   * @throws RangeError when they need more than 1 GiB
   */
  static of(entries: Entries): EntryBatch {
    if (entries instanceof EntryBatch) return entries;
    const marks = new Uint32Array(entries.length + 1);
    let end = 0;
    let position = 0;
    for (const { data } of entries) {
      end += headerBytes + data.length;
      marks[++position] = end;
    }
    if (end > maxRunBytes) {
      throw new RangeError(`entries of ${end} bytes are over the limit of ${maxRunBytes}`);
    }
    const run = new EntryBatch(new Uint8Array(end), marks);
    position = 0;
    for (const entry of entries) run.write(run.mark(position++), entry);
    return run;
  }

  /** Combines several batches into one. */
  static join(runs: readonly EntryBatch[]): EntryBatch {
    const [first = EntryBatch.none] = runs;
    return runs.length <= 1 ? first : EntryBatch.copy(runs);
  }

  private static copy(runs: readonly EntryBatch[]): EntryBatch {
    const buffer = new Uint8Array(runs.reduce((sum, { bytes }) => sum + bytes.length, 0));
    const marks = new Uint32Array(runs.reduce((sum, { length }) => sum + length, 1));
    let end = 0;
    let position = 0;
    for (const run of runs) {
      buffer.set(run.bytes, end);
      const moved = end - run.mark(0);
      for (let at = 1; at <= run.length; at++) marks[++position] = run.mark(at) + moved;
      end += run.bytes.length;
    }
    return new EntryBatch(buffer, marks);
  }

  /**
   * Reads the first `count` entries of `bytes` without copying them.
   * @throws RangeError when `bytes` has fewer valid entries
   */
  static read(bytes: Uint8Array, count: number): EntryBatch {
    if (count * headerBytes > bytes.length) throw new RangeError('truncated entries');
    // Views of a Buffer are Buffers too, and creating them is slower.
    const plain = new Uint8Array(bytes.buffer, bytes.byteOffset, bytes.byteLength);
    const run = new EntryBatch(plain, new Uint32Array(count + 1));
    for (let position = 0, end = 0; position < count; position++) {
      end = run.endOf(end);
      run.marks[position + 1] = end;
    }
    return run;
  }

  get length(): number {
    return this.marks.length - 1;
  }

  /** The encoded entries. */
  get bytes(): Uint8Array {
    return this.buffer.subarray(this.mark(0), this.mark(this.length));
  }

  /** Size of all entries for limits of memory and messages. */
  get size(): number {
    return this.sizeOf(this.length);
  }

  /** Size of the first `count` entries. */
  sizeOf(count: number): number {
    return this.mark(count) - this.mark(0) + count * (entryOverhead - headerBytes);
  }

  /** How many entries, from the first on, have a size of at most `maxBytes` together. */
  fitting(maxBytes: number): number {
    let count = this.length;
    while (count > 0 && this.sizeOf(count) > maxBytes) count--;
    return count;
  }

  /** Creates a new object with each call. Its data is a view of the batch. */
  at(position: number): Entry | undefined {
    if (position < 0 || position >= this.length) return undefined;
    const data = this.buffer.subarray(this.mark(position) + headerBytes, this.mark(position + 1));
    return {
      index: this.indexAt(position),
      term: this.termAt(position),
      type: this.typeAt(position),
      data,
    };
  }

  *[Symbol.iterator](): Generator<Entry> {
    for (let position = 0; position < this.length; position++) {
      const entry = this.at(position);
      if (entry !== undefined) yield entry;
    }
  }

  /** JSON represents a batch as an array of entries. */
  toJSON(): readonly Entry[] {
    return [...this];
  }

  indexAt(position: number): LogIndex {
    return this.number(this.mark(position));
  }

  termAt(position: number): Term {
    return this.number(this.mark(position) + termOffset);
  }

  typeAt(position: number): EntryType {
    return types[this.view.getUint8(this.mark(position) + typeOffset)] ?? 'noop';
  }

  /** The entries of one type. Creates no objects for the others. */
  ofType(type: EntryType): readonly Entry[] {
    const found: Entry[] = [];
    for (let position = 0; position < this.length; position++) {
      const entry = this.typeAt(position) === type ? this.at(position) : undefined;
      if (entry !== undefined) found.push(entry);
    }
    return found;
  }

  /** The entries from position `start` up to, but not including, `end`. Does not copy them. */
  slice(start: number, end: number): EntryBatch {
    if (start <= 0 && end >= this.length) return this;
    return new EntryBatch(this.buffer, this.marks.subarray(Math.max(0, start), end + 1));
  }

  /** Copies the batch if it uses less than half of its buffer, so that a long-lived batch does not keep unused memory. */
  compacted(): EntryBatch {
    return 2 * this.bytes.length < this.buffer.buffer.byteLength ? EntryBatch.copy([this]) : this;
  }

  private mark(position: number): number {
    return this.marks[position] ?? 0;
  }

  private number(offset: number): number {
    return this.view.getUint32(offset, true) + this.view.getUint16(offset + 4, true) * 2 ** 32;
  }

  /** The offset after the entry at `start`. @throws RangeError when there is no valid entry */
  private endOf(start: number): number {
    const { view } = this;
    if (start + headerBytes > view.byteLength) throw new RangeError('truncated entry');
    if (view.getUint8(start + typeOffset) >= types.length) {
      throw new RangeError('unknown entry type');
    }
    const end = start + headerBytes + view.getUint32(start + lengthOffset, true);
    if (end > view.byteLength) throw new RangeError('truncated entry');
    return end;
  }

  private write(offset: number, { index, term, type, data }: Entry): void {
    this.writeNumber(offset, index);
    this.writeNumber(offset + termOffset, term);
    this.view.setUint8(offset + typeOffset, types.indexOf(type));
    this.view.setUint32(offset + lengthOffset, data.length, true);
    this.buffer.set(data, offset + headerBytes);
  }

  private writeNumber(offset: number, value: number): void {
    this.view.setUint32(offset, value, true);
    this.view.setUint16(offset + 4, Math.floor(value / 2 ** 32), true);
  }
}

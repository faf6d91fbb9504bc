export interface Deadline {
  readonly name: string;
  readonly afterMs: number;
  /** The cluster time from which it has passed. Infinity until the next time entry starts it. */
  readonly at: number;
}

/** The number of a record's chunk times `wordsPerChunk`, plus its offset in words. */
export type Address = number;

/** The offsets of a record's numbers, each a float64. Its name follows them. */
export const field = {
  at: 0,
  afterMs: 1,
  /** Its index in its heap; `none` once it is removed. */
  position: 2,
  /** The next record with the same hash, or `none`. */
  next: 3,
  /** 1 or 0. */
  isUrgent: 4,
  nameBytes: 5,
} as const;
type Field = (typeof field)[keyof typeof field];

export const none = -1;

const headerWords = 6;
const wordBytes = 8;
const offsetBits = 12;
const wordsPerChunk = 1 << offsetBits;

interface Chunk {
  readonly start: Address;
  readonly words: Float64Array;
  readonly bytes: Buffer;
  /** The words that were written, and those of them that belong to removed records. */
  used: number;
  removed: number;
}

/** Reads records. */
export class RecordsView {
  constructor(protected readonly chunks: (Chunk | undefined)[]) {}

  get(address: Address, which: Field): number {
    return this.chunkOf(address).words[offsetOf(address) + which] ?? NaN;
  }

  nameBytesOf(address: Address): NameBytes {
    const start = nameStart(address);
    const end = start + this.get(address, field.nameBytes);
    return this.chunkOf(address).bytes.toString('latin1', start, end);
  }

  nameOf(address: Address): string {
    return decodeName(this.nameBytesOf(address));
  }

  hasLowerName(one: Address, other: Address): boolean {
    const ones = this.chunkOf(one).bytes;
    const others = this.chunkOf(other).bytes;
    const oneLength = this.get(one, field.nameBytes);
    const otherLength = this.get(other, field.nameBytes);
    const end = nameStart(one) + Math.min(oneLength, otherLength);
    for (let i = nameStart(one), j = nameStart(other); i < end; i++, j++) {
      if (ones[i] !== others[j]) return (ones[i] ?? 0) < (others[j] ?? 0);
    }
    return oneLength < otherLength;
  }

  protected chunkOf(address: Address): Chunk {
    const chunk = this.chunks[address >>> offsetBits];
    if (chunk === undefined) throw new RangeError(`no deadline has the address ${address}`);
    return chunk;
  }
}

/**
 * Holds deadlines outside of the JavaScript heap, so that garbage collection stays short. Records are only appended, and
 * memory is never used twice. So a view can still read a record that was removed.
 */
export class DeadlineRecords extends RecordsView {
  private newest: Chunk | undefined;
  private readonly freeNumbers: number[] = [];
  /** Older chunks that are mostly removed records. */
  private readonly sparse = new Set<Chunk>();

  constructor() {
    super([]);
  }

  view(): RecordsView {
    return new RecordsView([...this.chunks]);
  }

  /** The caller sets all other fields. */
  add(name: NameBytes): Address {
    const address = this.allocate(wordsFor(name.length));
    this.set(address, field.nameBytes, name.length);
    const { bytes } = this.chunkOf(address);
    const start = nameStart(address);
    for (let i = 0; i < name.length; i++) bytes[start + i] = name.charCodeAt(i);
    return address;
  }

  set(address: Address, which: Field, value: number): void {
    this.chunkOf(address).words[offsetOf(address) + which] = value;
  }

  remove(address: Address): void {
    const chunk = this.chunkOf(address);
    this.set(address, field.position, none);
    chunk.removed += this.wordsAt(address);
    if (chunk !== this.newest) this.noteIfSparse(chunk);
  }

  /** Drops sparse chunks, after copying their remaining records. The old address is valid until `moved` returns. */
  compact(moved: (from: Address, to: Address) => void): void {
    for (const chunk of this.sparse) {
      const { start, used, words, bytes } = chunk;
      for (let offset = 0; offset < used; offset += this.wordsAt(start + offset)) {
        if (words[offset + field.position] === none) continue;
        const length = this.wordsAt(start + offset);
        const to = this.allocate(length);
        const record = bytes.subarray(offset * wordBytes, (offset + length) * wordBytes);
        this.chunkOf(to).bytes.set(record, offsetOf(to) * wordBytes);
        moved(start + offset, to);
      }
      this.sparse.delete(chunk);
      this.chunks[start / wordsPerChunk] = undefined;
      this.freeNumbers.push(start / wordsPerChunk);
    }
  }

  /** A record that is longer than a chunk gets a larger one for itself. */
  private allocate(length: number): Address {
    if (this.newest === undefined || this.newest.used + length > wordsPerChunk) {
      if (this.newest !== undefined) this.noteIfSparse(this.newest);
      const number = this.freeNumbers.pop() ?? this.chunks.length;
      const words = new Float64Array(Math.max(length, wordsPerChunk));
      const bytes = Buffer.from(words.buffer);
      this.newest = { start: number * wordsPerChunk, words, bytes, used: 0, removed: 0 };
      this.chunks[number] = this.newest;
    }
    this.newest.used += length;
    return this.newest.start + this.newest.used - length;
  }

  private noteIfSparse(chunk: Chunk): void {
    if (2 * chunk.removed > chunk.used) this.sparse.add(chunk);
  }

  private wordsAt(address: Address): number {
    return wordsFor(this.get(address, field.nameBytes));
  }
}

function wordsFor(nameBytes: number): number {
  return headerWords + Math.ceil(nameBytes / wordBytes);
}

function offsetOf(address: Address): number {
  return address & (wordsPerChunk - 1);
}

function nameStart(address: Address): number {
  return (offsetOf(address) + headerWords) * wordBytes;
}

/**
 * A name as a string of bytes. ASCII stays as it is, and any other UTF-16 unit takes three bytes. Unlike UTF-8, this keeps
 * the order of strings, and half of a surrogate pair.
 */
export type NameBytes = string;

/** Keeps clients from choosing names with equal hashes. No order and no result depends on a hash. */
const seed = Math.floor(Math.random() * 2 ** 30);

const isAscii = (text: string) => !/[\x80-\uffff]/.test(text);

export function encodeName(name: string): NameBytes {
  if (isAscii(name)) return name;
  return name.replaceAll(/[\x80-\uffff]/g, (character) => {
    const unit = character.charCodeAt(0);
    return String.fromCharCode(0x80 | (unit >> 14), (unit >> 7) & 0x7f, unit & 0x7f);
  });
}

function decodeName(bytes: NameBytes): string {
  if (isAscii(bytes)) return bytes;
  return bytes.replaceAll(/[\x80-\xff]../gs, (three) =>
    String.fromCharCode(
      ((three.charCodeAt(0) & 3) << 14) | (three.charCodeAt(1) << 7) | three.charCodeAt(2),
    ),
  );
}

/** Has 30 bits, so that it needs no object on the JavaScript heap. */
export function hashOf(bytes: NameBytes): number {
  let hash = seed;
  for (let i = 0; i < bytes.length; i++) {
    hash = Math.imul(hash ^ bytes.charCodeAt(i), 0x9e3779b1);
    hash ^= hash >>> 15;
  }
  return hash >>> 2;
}

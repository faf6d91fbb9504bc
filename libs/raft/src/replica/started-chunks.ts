/**
 * Reads the first chunk at once, and the other chunks on request. Until its first chunk is read, a generator has not looked
 * at the state, and closing it runs none of its `finally` blocks.
 */
export class StartedChunks implements IterableIterator<Uint8Array> {
  private readonly source: Iterator<Uint8Array>;
  private first: IteratorResult<Uint8Array> | null;

  constructor(chunks: Iterable<Uint8Array>) {
    this.source = chunks[Symbol.iterator]();
    this.first = this.source.next();
  }

  next(): IteratorResult<Uint8Array> {
    const result = this.first ?? this.source.next();
    this.first = null;
    return result;
  }

  return(): IteratorResult<Uint8Array> {
    this.first = null;
    return this.source.return?.() ?? { done: true, value: undefined };
  }

  [Symbol.iterator](): this {
    return this;
  }
}

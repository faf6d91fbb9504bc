import type { Lifetime } from '@quorate/contract';
import { ChangeBlock, changeBytes, type ChangeHead, type Former } from './change-block.js';

/** The history grows and is dropped in about this many blocks. */
const BLOCKS = 64;

/**
 * The latest changes of keys, with their former values. It is no part of the replicated state, so
 * it must decide no result of a command.
 */
export class KeyHistory {
  /** The host sets this before the store applies its first entry. */
  maxBytes = 4 * 1024 * 1024;
  /** The host's time in whole milliseconds, or null while the node is not up to date. */
  clock: () => number | null = () => null;
  #blocks: ChangeBlock[] = [];
  #bytes = 0;
  /** All changes after this index were recorded. The store does not know a snapshot's index. */
  #start = 0;
  #lastDropped = 0;
  #index = 0;
  #position = 0;
  #time: number | null = null;

  /** Oldest first. They may begin with the rest of an entry below `completeFrom`. */
  get blocks(): readonly ChangeBlock[] {
    return this.#blocks;
  }

  /**
   * The lowest index from which on all changes are kept.
   * @param snapshotIndex of the node's latest snapshot, which is at least that of the restored one
   */
  completeFrom(snapshotIndex: number): number {
    this.#start = Math.min(this.#start, snapshotIndex);
    return Math.max(this.#start, this.#lastDropped) + 1;
  }

  /** Names the entry to which the next changes belong. Each command of an entry may call this. */
  enter(index: number): void {
    if (index !== this.#index) this.#position = 0;
    this.#index = index;
  }

  add(type: ChangeHead['type'], { ttlMs, lease }: Lifetime, former: Former): void {
    const index = this.#index;
    const position = this.#position++;
    if (position === 0) this.#time = this.clock();
    this.#start = Math.min(this.#start, index - 1);
    if (this.#lastDropped === index) return;
    const head = { index, position, time: this.#time, type, ttlMs, lease };
    this.#blockWithSpace(changeBytes(former))?.append(head, former);
  }

  /** A snapshot has replaced the store. */
  clear(): void {
    this.#dropAll();
    this.#start = Infinity;
  }

  /** Drops the oldest entries as needed. Returns null if the present entry does not fit at all. */
  #blockWithSpace(bytes: number): ChangeBlock | null {
    const newest = this.#blocks.at(-1);
    if (newest !== undefined && newest.freeBytes >= bytes) return newest;
    const size = Math.max(bytes, Math.floor(this.maxBytes / BLOCKS));
    let dropped: ChangeBlock | undefined;
    while (this.#bytes + size > this.maxBytes) {
      dropped = this.#blocks.shift();
      if (dropped === undefined || dropped.lastIndex === this.#index) {
        this.#dropAll();
        this.#lastDropped = this.#index;
        return null;
      }
      this.#bytes -= dropped.buffer.length;
      this.#lastDropped = dropped.lastIndex;
    }
    // Reusing the buffer keeps a full history from leaving garbage outside of the heap.
    const buffer = dropped?.buffer.length === size ? dropped.buffer : Buffer.alloc(size);
    const block = new ChangeBlock(buffer);
    this.#blocks.push(block);
    this.#bytes += size;
    return block;
  }

  #dropAll(): void {
    this.#blocks = [];
    this.#bytes = 0;
  }
}

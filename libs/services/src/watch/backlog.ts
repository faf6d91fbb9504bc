import type { Change, PastEntry } from '@quorate/kv';
import { type KeptChanges, sizeOfAll } from './kept-changes.js';

interface Link extends PastEntry {
  readonly bytes: number;
  next: Link | null;
}

/** The selected changes that one stream has not sent yet, oldest first. */
export class Backlog {
  #first: Link | null = null;
  #last: Link | null = null;
  #bytes = 0;

  constructor(private readonly kept: KeptChanges) {}

  get first(): PastEntry | null {
    return this.#first;
  }

  /** Includes what it shares with other streams. */
  get bytes(): number {
    return this.#bytes;
  }

  /** Returns false if there is no room. */
  push(index: number, changes: readonly Change[]): boolean {
    if (!this.kept.hold(changes)) return false;
    const link = { index, changes, bytes: sizeOfAll(changes), next: null };
    if (this.#last === null) this.#first = link;
    else this.#last.next = link;
    this.#last = link;
    this.#bytes += link.bytes;
    return true;
  }

  dropFirst(): void {
    if (this.#first === null) return;
    this.#release(this.#first);
    this.#first = this.#first.next;
    if (this.#first === null) this.#last = null;
  }

  /** Returns the index of the oldest dropped entry; null if there was none. */
  dropAll({ exceptFirst = false } = {}): number | null {
    const spared = exceptFirst ? this.#first : null;
    const oldest = spared === null ? this.#first : spared.next;
    for (let link = oldest; link !== null; link = link.next) this.#release(link);
    if (spared !== null) spared.next = null;
    this.#first = spared;
    this.#last = spared;
    return oldest?.index ?? null;
  }

  #release({ changes, bytes }: Link): void {
    this.kept.release(changes);
    this.#bytes -= bytes;
  }
}

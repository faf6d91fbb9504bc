import type { AppendRequest } from '@quorate/raft';

const MAX_ENTRIES = 64;

/** The latest log entries whose proposal was recorded. Their replication is recorded, too. */
export class TracedEntries {
  #indexes: number[] = [];

  /** Index of the latest of these entries; 0 if there is none. */
  get last(): number {
    return this.#indexes.at(-1) ?? 0;
  }

  add(index: number): void {
    this.#indexes.push(index);
    if (this.#indexes.length > MAX_ENTRIES) this.#indexes.shift();
  }

  /** Whether the request contains one of these entries. */
  areIn({ prevIndex, entries }: Pick<AppendRequest, 'prevIndex' | 'entries'>): boolean {
    const last = prevIndex + entries.length;
    return this.#indexes.some((index) => index > prevIndex && index <= last);
  }
}

import type { Client, TransactionResult } from '@quorate/client';
import { Cache } from './cache.js';
import type { Write } from './draft.js';
import { Headroom } from './headroom.js';
import { Reserves } from './reserves.js';

/** What all transaction queues of one client share: the cache, and the room that is set aside for workers in a full store or prefix. */
export class Store {
  readonly cache: Cache;
  readonly reserves: Reserves;
  readonly headroom: Headroom;
  /** Observers get the writes of each commit before its steps resolve. A watch may report them later. */
  readonly observers = new Set<(writes: readonly Write[]) => void>();

  constructor(readonly db: Client) {
    this.cache = new Cache(db);
    this.reserves = new Reserves(db);
    this.headroom = new Headroom(db);
  }

  committed(writes: readonly Write[], { index, results }: TransactionResult): void {
    writes.forEach((write, i) => {
      const value = write.type === 'set' ? write.value : results[i]?.value?.toString();
      this.cache.set(write.key, value === undefined ? null : { value, index });
    });
    this.cache.dropUnused();
    for (const observe of this.observers) observe(writes);
  }
}

import type { Client, TransactionResult } from '@quorate/client';
import { Cache } from './cache.js';
import type { Write } from './draft.js';
import { Reserve } from './reserve.js';

/** What all lanes on one client share. */
export class Store {
  readonly cache: Cache;
  readonly reserve: Reserve;
  /** They hear of a commit before its steps resolve, which a watch does not promise. */
  readonly observers = new Set<(writes: readonly Write[]) => void>();

  constructor(readonly db: Client) {
    this.cache = new Cache(db);
    this.reserve = new Reserve(db);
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

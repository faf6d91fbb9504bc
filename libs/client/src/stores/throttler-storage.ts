import type { Client } from '../client.js';
import { countHit, hitsAfter } from './hits.js';
import { nameOf, ttlOf } from './limits.js';
import { checkStoreOptions, type StoreOptions } from './options.js';

/** The `storage` of `@nestjs/throttler`. It takes milliseconds, and returns seconds. */
export interface ThrottlerStorage {
  increment(
    key: string,
    ttl: number,
    limit: number,
    blockDuration: number,
    throttlerName: string,
  ): Promise<{
    totalHits: number;
    timeToExpire: number;
    isBlocked: boolean;
    timeToBlockExpire: number;
  }>;
}

/** For `ThrottlerModule.forRoot({ storage })`. The default prefix is `throttler/`. */
export function throttlerStorage(client: Client, options: StoreOptions = {}): ThrottlerStorage {
  checkStoreOptions('throttlerStorage', options);
  const db = client.withPrefix(options.prefix ?? 'throttler/');
  return {
    async increment(tracked, ttl, limit, blockDuration, throttlerName) {
      const key = await nameOf(`${throttlerName}/${tracked}`);
      const allowed = Math.floor(limit);
      // The first hit above the limit makes the counter end with the block, so that the count starts again after it.
      const block = {
        if: [{ key, value: String(allowed) }],
        then: [
          { type: 'set', key, value: String(allowed + 1), ttlMs: ttlOf(blockDuration) },
          { type: 'get', key },
        ],
        else: countHit(key, ttl),
      } as const;
      const { hits, leftMs } = await hitsAfter(
        db,
        blockDuration > 0 ? block : { then: block.else },
      );
      const seconds = Math.max(Math.ceil(leftMs / 1000), 1);
      const isBlocked = hits > allowed;
      return {
        totalHits: Math.min(hits, allowed + 1),
        timeToExpire: seconds,
        isBlocked,
        timeToBlockExpire: isBlocked ? seconds : 0,
      };
    },
  };
}

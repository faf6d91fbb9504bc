import type { Client, Operation } from '@quorate/client';
import { closestTtl } from '@quorate/client/internals';
import { countHit, hitsAfter } from './hits.js';
import { nameOf } from './limits.js';
import { checkStoreOptions, type StoreOptions, withTimeout } from './options.js';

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

/** The value of a blocked counter. It is above every limit, because the limit may differ between requests. */
const blockMark = 10 ** 15;

/** For `ThrottlerModule.forRoot({ storage })`. The default prefix is `throttler/`. */
export function throttlerStorage(client: Client, options: StoreOptions = {}): ThrottlerStorage {
  checkStoreOptions('throttlerStorage', options);
  const db = client.withPrefix(options.prefix ?? 'throttler/');
  return {
    increment: (tracked, ttl, limit, blockDuration, throttlerName) =>
      withTimeout(options.timeoutMs, async (timeLeft) => {
        const key = await nameOf(`${throttlerName}/${tracked}`);
        const allowed = Math.min(Math.floor(limit), blockMark - 1);
        const unlessAtLeast = (atLeast: number, write: Operation[]) =>
          hitsAfter(
            db,
            { if: [{ key, atLeast }], then: [{ type: 'get', key }], else: write },
            timeLeft(),
          );
        let counter = await unlessAtLeast(allowed, countHit(key, ttl));
        const isBlocked = counter.succeeded || counter.hits > allowed;
        if (isBlocked && blockDuration > 0 && counter.hits < blockMark) {
          // The counter now ends with the block, so that the count starts again after it.
          counter = await unlessAtLeast(blockMark, [
            { type: 'set', key, value: String(blockMark), ttlMs: closestTtl(blockDuration) },
            { type: 'get', key },
          ]);
        }
        const seconds = Math.max(Math.ceil(counter.leftMs / 1000), 1);
        return {
          totalHits: isBlocked ? allowed + 1 : counter.hits,
          timeToExpire: seconds,
          isBlocked,
          timeToBlockExpire: isBlocked ? seconds : 0,
        };
      }),
  };
}

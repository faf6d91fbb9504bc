import type { Client } from '../client.js';
import { countHit, hitsAfter } from './hits.js';
import { nameOf } from './limits.js';
import { checkStoreOptions, type StoreOptions } from './options.js';

interface Hits {
  totalHits: number;
  resetTime: Date;
}

/** For `rateLimit({ store })` of `express-rate-limit`. Each limiter needs its own. The default prefix is `rate-limit/`. */
export function rateLimitStore(db: Client, options: StoreOptions = {}): RateLimitStore {
  checkStoreOptions('rateLimitStore', options);
  return new RateLimitStore(db, options.prefix ?? 'rate-limit/');
}

/** The `Store` of `express-rate-limit`. */
export class RateLimitStore {
  /** The middleware warns if one request is counted twice under the same prefix. */
  prefix: string;
  readonly #prefix: string;
  readonly #allLimiters: Client;
  #db: Client;
  #windowMs = 60_000;

  constructor(db: Client, prefix: string) {
    this.prefix = this.#prefix = prefix;
    this.#db = this.#allLimiters = db.withPrefix(prefix);
  }

  /** Limiters with different settings count apart, also if they have the same prefix. */
  init({ windowMs, limit }: { readonly windowMs: number; readonly limit?: unknown }): void {
    const settings = `${typeof limit === 'number' ? limit : 'n'}-per-${windowMs}/`;
    this.prefix = this.#prefix + settings;
    this.#db = this.#allLimiters.withPrefix(settings);
    this.#windowMs = windowMs;
  }

  async get(key: string): Promise<Hits | undefined> {
    const counter = await this.#db.getEntry(await nameOf(key));
    return counter === null ? undefined : hitsOf(Number(counter.value), counter.ttlMs ?? 0);
  }

  async increment(key: string): Promise<Hits> {
    const then = countHit(await nameOf(key), this.#windowMs);
    const { hits, leftMs } = await hitsAfter(this.#db, { then });
    return hitsOf(hits, leftMs);
  }

  /** A request may outlast its window. It then neither creates a counter nor takes the next one below 0. */
  async decrement(key: string): Promise<void> {
    const name = await nameOf(key);
    await this.#db.txn({
      if: [{ key: name, atLeast: 1 }],
      then: [{ type: 'increment', key: name, by: -1 }],
    });
  }

  async resetKey(key: string): Promise<void> {
    await this.#db.remove(await nameOf(key));
  }

  async resetAll(): Promise<void> {
    await this.#db.removePrefix('', { all: true });
  }
}

function hitsOf(totalHits: number, leftMs: number): Hits {
  return { totalHits, resetTime: new Date(Date.now() + leftMs) };
}

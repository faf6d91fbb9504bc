import type { CallOptions, Client, QuorateError } from '@quorate/client';
import { warnOnce } from '@quorate/client/internals';
import { countHit, counterAfter } from './hits.js';
import { storedNameOf } from './key-names.js';
import { checkStoreOptions, type StoreOptions } from './options.js';

export interface Hits {
  totalHits: number;
  resetTime: Date;
}

/** The prefixes that the limiters of each client use, to warn of duplicates. Each set is bounded, because an application may keep creating limiters. */
const usedPrefixes = new WeakMap<Client, Set<string>>();
const maxUsedPrefixes = 1000;

/**
 * A store for `rateLimit({ store })` of `express-rate-limit`. Call this function once for each limiter. The default prefix is
 * `rate-limit/`. Limiters with the same prefix, `windowMs` and `limit` share their counters.
 */
export function rateLimitStore(db: Client, options: StoreOptions = {}): RateLimitStore {
  checkStoreOptions('rateLimitStore', options);
  return new RateLimitStore(db, options.prefix ?? 'rate-limit/', options.timeoutMs);
}

/** The `Store` of `express-rate-limit`. */
export class RateLimitStore {
  /** `express-rate-limit` reads this, and warns if two stores with the same prefix count one request. */
  prefix: string;
  readonly #prefix: string;
  readonly #client: Client;
  readonly #callOptions: CallOptions;
  #db: Client;
  #windowMs = 60_000;

  constructor(db: Client, prefix: string, timeoutMs?: number) {
    this.#callOptions = { timeoutMs };
    this.prefix = this.#prefix = prefix;
    this.#client = db;
    this.#db = db.withPrefix(prefix);
  }

  /** Limiters that differ in `windowMs` or `limit` have separate counters, even if they have the same prefix. */
  init({ windowMs, limit }: { readonly windowMs: number; readonly limit?: unknown }): void {
    const settings = `${typeof limit === 'number' ? limit : 'n'}-per-${windowMs}/`;
    this.prefix = this.#prefix + settings;
    this.#db = this.#client.withPrefix(this.prefix);
    this.#windowMs = windowMs;
    warnIfPrefixIsUsed(this.#client, this.prefix);
  }

  async get(key: string): Promise<Hits | undefined> {
    const counter = await this.#db.getEntry(await storedNameOf(key), this.#callOptions);
    return counter === null ? undefined : hitsOf(Number(counter.value), counter.ttlMs ?? 0);
  }

  async increment(key: string): Promise<Hits> {
    const then = countHit(await storedNameOf(key), this.#windowMs);
    const { hits, leftMs } = await counterAfter(this.#db, { then }, this.#callOptions);
    return hitsOf(hits, leftMs);
  }

  /**
   * A request may end after its window has ended. This method then creates no counter, and never lowers the next window's counter
   * below 0.
   * Never rejects: some versions of the middleware would not handle the rejection, and that ends the process.
   */
  async decrement(key: string): Promise<void> {
    const name = await storedNameOf(key);
    await this.#db
      .txn(
        { if: [{ key: name, atLeast: 1 }], then: [{ type: 'increment', key: name, by: -1 }] },
        this.#callOptions,
      )
      .catch(warnOfFailedDecrease);
  }

  /** The middleware's types say that this returns nothing, so callers may ignore the promise. A failure then gives a warning, and no unhandled rejection. */
  resetKey(key: string): Promise<void> {
    const reset = storedNameOf(key).then(async (name) => {
      await this.#db.remove(name, this.#callOptions);
    });
    reset.catch(warnOfFailedDecrease);
    return reset;
  }

  async resetAll(): Promise<void> {
    await this.#db.removePrefix('', { all: true, ...this.#callOptions });
  }
}

function warnIfPrefixIsUsed(client: Client, prefix: string): void {
  const used = usedPrefixes.get(client) ?? new Set();
  if (used.has(prefix)) {
    warnOnce(
      `Two rate limiters have the same windowMs and limit, so they share the counters under '${prefix}'. ` +
        "Give each its own option prefix, as in rateLimitStore(db, { prefix: 'login-limit/' }).",
    );
  } else if (used.size < maxUsedPrefixes) usedPrefixes.set(client, used.add(prefix));
}

function warnOfFailedDecrease({ code }: QuorateError): void {
  warnOnce(
    `A rate limiter could not take back hits (${code}). They may count until their window ends.`,
  );
}

function hitsOf(totalHits: number, leftMs: number): Hits {
  return { totalHits, resetTime: new Date(Date.now() + leftMs) };
}

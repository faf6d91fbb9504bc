import {
  type CallOptions,
  type Client,
  type Condition,
  type Lifetime,
  QuorateError,
} from '@quorate/client';
import { isRefusal, keyCosts, withoutOrder } from '@quorate/client/internals';
import { readLimits, unreadableLimits } from '../prefix-limits.js';
import type { Write } from './draft.js';
import { isStoreFull } from './retry-policy.js';

const maxBytes = 64 * 1024;
const minBytes = 8 * 1024;
/** The reserve of a limited prefix takes this share of the limit, within the two sizes above. */
const shareOfLimit = 1 / 16;
/** Workers leave this share of a reserve, so that jobs can always be removed. */
const shareForCleaning = 1 / 8;
/** Covers a few small keys, such as receipts. */
const marginBytes = 1024;
const refillMs = 1000;
const refillAfterRefusalMs = 60_000;

export interface PlannedTransaction {
  readonly if: Condition[];
  readonly then: Write[];
}

/** `quota-exceeded` for a transaction that no reserve could pay for. */
export class NoSpaceError extends QuorateError {
  /** @param neededBytes what the transaction would add to the full store or prefix */
  constructor(
    error: QuorateError,
    readonly neededBytes: number,
  ) {
    super(error.code, error.message, error);
  }
}

/**
 * A key that only takes up room. A full store or prefix accepts a transaction that does not grow it. So there, each transaction
 * shortens this key by the bytes that it needs, or lengthens it by those that it frees. No other writer can take that room
 * in between.
 */
export class Reserve {
  /** Whether transactions must pay from this reserve, because the store or the prefix was full at the last attempt. */
  isInUse = false;
  #fullBytes = maxBytes;
  #bytes = maxBytes;
  #refillsAt = 0;

  /** @param prefix the limited prefix that contains the key, or '' for the reserve of the whole store */
  constructor(
    private readonly db: Client,
    readonly prefix: string,
    private readonly key: string,
  ) {}

  get fullBytes(): number {
    return this.#fullBytes;
  }

  get isLow(): boolean {
    return this.isInUse && this.#bytes < this.#fullBytes / 2;
  }

  get isEmpty(): boolean {
    return this.#bytes < marginBytes;
  }

  get needsRefill(): boolean {
    return performance.now() >= this.#refillsAt;
  }

  use(): void {
    this.isInUse = true;
    this.#refillsAt = performance.now() + refillMs;
  }

  /** How much must be removed for a worker's write to fit. Freed space first fills the reserve, which pays for a whole write or not at all. */
  missingFor(neededBytes: number, freeBytes: number): number {
    const withoutReserve = neededBytes + marginBytes - freeBytes;
    if (withoutReserve <= 0) return 0;
    const paying = neededBytes + this.#fullBytes * shareForCleaning;
    return (paying <= this.#fullBytes ? paying : this.#fullBytes + withoutReserve) - this.#bytes;
  }

  /** Gives the key its full size. If there is no room for that, the reserve is in use afterwards. */
  async refill(options: CallOptions): Promise<void> {
    const { db, key } = this;
    try {
      if (this.prefix !== '') this.#fullBytes = await this.#sizeForLimit(options);
      const { value } = await db
        .list(key, withoutOrder({ ...options, keysOnly: true, limit: 1 }))
        .next();
      this.#bytes = value?.key === key ? value.bytes : 0;
      if (this.#fullBytes === 0) await db.remove(key, options);
      else if (this.#bytes !== this.#fullBytes) {
        await db.set(key, ' '.repeat(this.#fullBytes), options);
      }
      this.isInUse = false;
      this.#bytes = this.#fullBytes;
      this.#refillsAt = Infinity;
    } catch (error) {
      if (isStoreFull(error)) this.use();
      // A proxy may refuse a value of this size. The steps then run without a reserve.
      else if (isRefusal(error)) this.#refillsAt = performance.now() + refillAfterRefusalMs;
      else throw error;
    }
  }

  /** Adds the change of the reserve to a transaction, unless the reserve is too small. Returns the bytes that the transaction needs. */
  async payFor(
    transaction: PlannedTransaction,
    isForWorker: boolean,
    options: CallOptions,
  ): Promise<number> {
    const { key } = this;
    const writes = transaction.then.filter((write) => write.key.startsWith(this.prefix));
    const lastWrites = new Map(writes.map((write) => [write.key, write]));
    // `obliterate` removes the reserve of the queue's folder.
    if (lastWrites.has(key)) return 0;
    const growths = await Promise.all(
      [...lastWrites.values()].map((write) => this.#growthBy(write, options)),
    );
    // All workers race for this key. It is read last, so that a transaction with many jobs has the same chance as a small one.
    const stored = await this.db.getEntry(key, options);
    this.#bytes = stored?.value.length ?? 0;
    const costOfKey = stored ? 0 : costOf(this.db.prefix + key, { value: '' });
    const growth = growths.reduce((sum, bytes) => sum + bytes, 0);
    const left = Math.min(this.#bytes - costOfKey - growth, this.#fullBytes);
    const least = isForWorker && growth > 0 ? this.#fullBytes * shareForCleaning : 0;
    if (left < least || left === this.#bytes) return growth;
    transaction.if.push(stored ? { key, index: stored.index } : { key, exists: false });
    transaction.then.push({ type: 'set', key, value: ' '.repeat(left) });
    return growth;
  }

  /** Returns the size that the reserve of this limited prefix should have, or 0 if the limit was removed. */
  async #sizeForLimit(options: CallOptions): Promise<number> {
    const limits = await readLimits(this.db, options);
    if (limits === unreadableLimits) return this.#fullBytes;
    const limit = limits.ofQueues.find(({ prefix }) => prefix === this.prefix);
    if (limit === undefined) return 0;
    return Math.min(Math.max(Math.floor(limit.limitBytes * shareOfLimit), minBytes), maxBytes);
  }

  async #growthBy(write: Write, options: CallOptions): Promise<number> {
    const before = await this.db.getEntry(write.key, options);
    const name = this.db.prefix + write.key;
    const freed = before ? costOf(name, before) : 0;
    if (write.type === 'remove') return -freed;
    if (write.type === 'set') return costOf(name, write) - freed;
    return costOf(name, { value: String(Number(before?.value ?? 0) + write.by) }) - freed;
  }
}

/** The bytes that a key counts towards the quota. */
export function costOf(name: string, { value, ttlMs }: { value: string } & Lifetime): number {
  const bytes = keyCosts.key + Buffer.byteLength(name) + Buffer.byteLength(value);
  return ttlMs === undefined ? bytes : bytes + keyCosts.lifetime + keyCosts.textUnit * name.length;
}

import type { CallOptions, Client, Condition, Lifetime } from '@quorate/client';
import { isRefusal, keyCosts } from '@quorate/client/internals';
import { root } from '../layout.js';
import type { Write } from './draft.js';
import { isStoreFull } from './patience.js';

const key = `${root}reserve`;
const fullBytes = 64 * 1024;
/** Workers leave this much, so that jobs can always be removed. */
const bytesForCleaning = 8 * 1024;
const refillMs = 1000;
const refillAfterRefusalMs = 60_000;

/**
 * A key that only takes up room. A full store accepts a transaction that does not grow it. So there, each transaction makes this
 * key as much shorter as it needs, or as much longer as it frees. No other writer can take that room in between.
 */
export class Reserve {
  isInUse = false;
  #bytes = fullBytes;
  #refillsAt = 0;

  constructor(private readonly db: Client) {}

  get isLow(): boolean {
    return this.isInUse && this.#bytes < fullBytes / 2;
  }

  get needsRefill(): boolean {
    return performance.now() >= this.#refillsAt;
  }

  use(): void {
    this.isInUse = true;
    this.#refillsAt = performance.now() + refillMs;
  }

  async refill(options: CallOptions): Promise<void> {
    try {
      const { value } = await this.db.list(key, { ...options, keysOnly: true }).next();
      if (value?.bytes !== fullBytes) await this.db.set(key, ' '.repeat(fullBytes), options);
      this.isInUse = false;
      this.#bytes = fullBytes;
      this.#refillsAt = Infinity;
    } catch (error) {
      if (isStoreFull(error)) this.use();
      // A proxy may refuse a value of this size. The steps then run without a reserve.
      else if (isRefusal(error)) this.#refillsAt = performance.now() + refillAfterRefusalMs;
      else throw error;
    }
  }

  /** Adds the change of the reserve to a transaction, unless the reserve is too small. */
  async payFor(
    transaction: { if: Condition[]; then: Write[] },
    isForWorker: boolean,
    options: CallOptions,
  ): Promise<void> {
    const lastWrites = new Map(transaction.then.map((write) => [write.key, write]));
    const [reserve, ...growths] = await Promise.all([
      this.db.getEntry(key, options),
      ...[...lastWrites.values()].map((write) => this.#growthBy(write, options)),
    ]);
    this.#bytes = reserve?.value.length ?? 0;
    const growth = growths.reduce((sum, bytes) => sum + bytes, 0);
    const left = Math.min(this.#bytes - growth, fullBytes);
    const isTooSmall = growth > 0 && left < (isForWorker ? bytesForCleaning : 0);
    if (reserve === null || isTooSmall || left === this.#bytes) return;
    transaction.if.push({ key, index: reserve.index });
    transaction.then.push({ type: 'set', key, value: ' '.repeat(left) });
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

function costOf(name: string, { value, ttlMs }: { value: string } & Lifetime): number {
  const bytes = keyCosts.key + Buffer.byteLength(name) + Buffer.byteLength(value);
  return ttlMs === undefined ? bytes : bytes + keyCosts.lifetime + keyCosts.textUnit * name.length;
}

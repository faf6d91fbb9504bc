import type { CallOptions } from '@quorate/client';
import { hasCode, pause, roomShortage, waitAtMost } from '@quorate/client/internals';
import { queuesRoot } from '../layout.js';
import { type QueueLimit, unreadableLimits } from '../prefix-limits.js';
import type { QueueAccess } from '../queue-access.js';
import type { Write } from '../steps/draft.js';
import { isStoreFull } from '../steps/retry-policy.js';
import { costOf } from '../steps/reserve.js';
import { BackgroundTask } from './background-task.js';
import { freeEvents } from './trim-events.js';

/** Other users of the store also take room, so a process checks this often, even if it writes nothing. */
const checkMs = 5000;
/** A process also checks whenever it has written this share of the quota, or of the smallest limit. */
const shareBetweenChecks = 1 / 64;
const minBytesBetweenChecks = 16 * 1024;
/** A listing of the events is expensive. It is repeated after this time, or when the use has changed by this share of `keepBytes`. */
const listingMs = 60_000;
const shareBetweenListings = 1 / 4;
/** How long a refused call waits for the eviction. */
const maxWaitMs = 2000;

/** The state after the last listing of the events under a prefix. */
interface Listing {
  readonly at: number;
  readonly excessBytes: number;
  readonly writtenBytes: number;
}

/** Removes the oldest events of all queues while the store or a limited prefix is more than two thirds full. */
export class EventEviction {
  readonly #check = new BackgroundTask(() => this.#checkRooms());
  readonly #listings = new Map<string, Listing>();
  /** The limited prefixes whose reserves this process has filled. */
  #withReserve = new Set<string>();
  /** Totals since the start of this process. */
  #writtenBytes = 0;
  #freedBytes = 0;
  #nextCheckAtBytes = minBytesBetweenChecks;
  #users = 0;
  #running = new AbortController();

  constructor(private readonly access: QueueAccess) {
    access.store.observers.add((writes) => this.#countWrites(writes));
  }

  /** The regular checks run while a backend is open. */
  useUntil(signal: AbortSignal): void {
    signal.addEventListener('abort', () => {
      if (--this.#users === 0) this.#running.abort();
    });
    if (++this.#users > 1) return;
    this.#running = new AbortController();
    void this.#checkRegularly(this.#running.signal);
  }

  /** Runs the regular check now. Unlike `evictNow`, it lists the events only if that is due. Never rejects. */
  async checkNow(): Promise<void> {
    await this.#check.request();
  }

  /** Checks the room now, and removes the events that have to give way. Never rejects. */
  async evictNow(): Promise<void> {
    this.#listings.clear();
    await this.#check.request();
  }

  /** Repeats a call once if it was refused for lack of room, and events have given way meanwhile. */
  async withRoom<T>(call: () => Promise<T>): Promise<T> {
    const freedBefore = this.#freedBytes;
    try {
      return await call();
    } catch (error) {
      if (!isStoreFull(error) || error.outcome === 'unknown') throw error;
      await waitAtMost(maxWaitMs, this.#check.request(), { realTime: true });
      if (this.#freedBytes === freedBefore) throw error;
      return call();
    }
  }

  async #checkRegularly(signal: AbortSignal): Promise<void> {
    while (!signal.aborted) {
      await this.#check.request();
      await pause(checkMs, { signal, unref: true, realTime: true });
    }
  }

  #countWrites(writes: readonly Write[]): void {
    for (const write of writes) {
      if (write.type === 'set') this.#writtenBytes += costOf(write.key, write);
    }
    if (this.#writtenBytes >= this.#nextCheckAtBytes) void this.#check.request();
  }

  async #checkRooms(): Promise<void> {
    const options = { signal: this.#running.signal };
    const limits = await this.#readLimits(options);
    const { ofQueues, smallestBytes = 0 } = limits;
    const bytesBetweenChecks = Math.max(smallestBytes * shareBetweenChecks, minBytesBetweenChecks);
    this.#nextCheckAtBytes = this.#writtenBytes + bytesBetweenChecks;
    if (limits === unreadableLimits) return;
    const halfFull = ofQueues.filter(({ usedBytes, limitBytes }) => usedBytes > limitBytes / 2);
    await this.#fillReserves(halfFull, options);
    for (const prefix of new Set([queuesRoot, ...halfFull.map((limit) => limit.prefix)])) {
      await this.#evictUnder(prefix, options);
    }
  }

  /** A closed client never works again, so its error ends the regular checks. */
  #readLimits(options: CallOptions) {
    return this.access.store.headroom.readLimits(options).catch((error: unknown) => {
      if (hasCode(error, 'closed')) this.#running.abort();
      throw error;
    });
  }

  /** A limited prefix gets its reserve before it is full. If it is full already, its oldest events become the reserve. */
  async #fillReserves(limits: readonly QueueLimit[], options: CallOptions): Promise<void> {
    for (const { prefix } of limits) {
      if (this.#withReserve.has(prefix)) continue;
      const reserve = this.access.store.reserves.ofLimit(prefix);
      await reserve.refill(options);
      if (reserve.isLow) await this.#free(prefix, reserve.fullBytes, 0);
    }
    this.#withReserve = new Set(limits.map(({ prefix }) => prefix));
  }

  async #evictUnder(prefix: string, options: CallOptions): Promise<void> {
    const shortage = await roomShortage(this.access.store.db, prefix, options);
    if (shortage === null) return;
    const { excessBytes, keepBytes } = shortage;
    const writtenBytes = this.#writtenBytes;
    const last = this.#listings.get(prefix);
    if (last !== undefined && performance.now() - last.at < listingMs) {
      const change = writtenBytes - last.writtenBytes + Math.abs(excessBytes - last.excessBytes);
      if (change <= keepBytes * shareBetweenListings) return;
    }
    // A listing that fails counts too. A token that may only read would otherwise repeat it at each check.
    this.#listings.set(prefix, { at: performance.now(), excessBytes, writtenBytes });
    const leftBytes = excessBytes - (await this.#free(prefix, excessBytes, keepBytes));
    this.#listings.set(prefix, { at: performance.now(), excessBytes: leftBytes, writtenBytes });
  }

  async #free(prefix: string, excessBytes: number, keepBytes: number): Promise<number> {
    const access = this.access.with({ ...this.access.retryPolicy, signal: this.#running.signal });
    let total = 0;
    for await (const bytes of freeEvents(access, prefix, { excessBytes, keepBytes })) {
      this.#freedBytes += bytes;
      total += bytes;
    }
    return total;
  }
}

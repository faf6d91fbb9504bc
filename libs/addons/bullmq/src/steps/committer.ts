import { type CallOptions, QuorateError } from '@quorate/client';
import { root } from '../layout.js';
import { uniqueName } from '../unique-name.js';
import type { Draft, Write } from './draft.js';
import { isStoreFull } from './retry-policy.js';
import type { Reserve } from './reserve.js';
import type { Store } from './store.js';
import { writesOfEvents } from './streams.js';

/** The TTL does not run while the cluster has no leader. A worker that is cut off for longer has lost its jobs anyway. */
const receiptLifetime = { ttlMs: 10 * 60_000 };

/**
 * The purpose of a step says which reserves it may use.
 * - `addition`: none, so a full store or prefix refuses new jobs. They also leave the headroom of each limit free.
 * - `batch`: only the shared reserve. The step turns a stored part into jobs, which must not take the reserve of their queue.
 * - `work`: all, but it leaves a part of each for cleaning.
 * - `other`: all.
 */
export type Purpose = 'addition' | 'batch' | 'work' | 'other';

/**
 * Sends one transaction at a time. Each transaction writes a new value to a key called the receipt. So the receipt shows
 * whether a transaction was applied, even after a long outage.
 */
export class Committer {
  readonly #receipt = `${root}receipts/${uniqueName()}`;
  /** The receipt's value in the transaction that is in doubt, which means that its outcome is unknown. */
  #doubted: string | null = null;

  constructor(private readonly store: Store) {}

  get isInDoubt(): boolean {
    return this.#doubted !== null;
  }

  /** Returns false after a conflict. The cache then has the present values. */
  async commit(draft: Draft, purpose: Purpose, options: CallOptions): Promise<boolean> {
    const { db, cache } = this.store;
    const isWrite = draft.writes.size + draft.events.size > 0;
    if (!isWrite && draft.conditions.size === 0) return true;
    const receipt = uniqueName();
    const reserves = isWrite ? await this.#reservesInUse(draft, purpose, options) : [];
    if (isWrite) {
      draft.get(this.#receipt, 'probably missing');
      draft.set(this.#receipt, receipt, receiptLifetime);
    }
    const transaction = { if: [...draft.conditions.values()], then: writesOf(draft, reserves) };
    if (purpose === 'addition') await this.store.headroom.check(transaction.then, options);
    for (const reserve of reserves) await reserve.payFor(transaction, purpose === 'work', options);

    let result;
    try {
      result = await db.txn(transaction, options);
    } catch (error) {
      const isUnknown = error instanceof QuorateError && error.outcome === 'unknown';
      if (isWrite && isUnknown) this.#doubted = receipt;
      const reserve = isStoreFull(error) && this.store.reserves.forRefusal(error.prefix);
      if (!reserve || reserves.includes(reserve) || !mayUse(reserve, purpose)) throw error;
      // A new reserve does not know its size until its first refill.
      if (reserve.needsRefill) await reserve.refill(options);
      reserve.use();
      return false;
    }
    if (result.succeeded) this.store.committed(transaction.then, result);
    else await cache.load(draft.conditions.keys(), options);
    return result.succeeded;
  }

  /** Call this when the callers were told that the outcome is unknown. It is safe, because each transaction has a condition on the receipt. */
  forgetDoubt(): void {
    this.#doubted = null;
  }

  /** Returns whether the transaction in doubt was applied. If not, this replaces the receipt, so that a late copy of that transaction fails. */
  async resolveDoubt(options: CallOptions): Promise<boolean> {
    const key = this.#receipt;
    const check = {
      if: [{ key, value: this.#doubted ?? '' }],
      else: [{ type: 'set', key, value: uniqueName(), ...receiptLifetime } as const],
    };
    const { succeeded } = await this.store.db.txn(check, options).catch((error: unknown) => {
      // Only a new receipt key needs room. So this refusal shows that the transaction has not written the key.
      if (isStoreFull(error)) return { succeeded: false };
      throw error;
    });
    this.#doubted = null;
    return succeeded;
  }

  /** Refills the reserves of a transaction if that is due, and returns those from which it must pay. */
  async #reservesInUse(draft: Draft, purpose: Purpose, options: CallOptions): Promise<Reserve[]> {
    const all = this.store.reserves.covering([...draft.writes.keys(), ...draft.events.keys()]);
    for (const reserve of all) if (reserve.needsRefill) await reserve.refill(options);
    return all.filter((reserve) => reserve.isInUse && mayUse(reserve, purpose));
  }
}

function mayUse({ prefix }: Reserve, purpose: Purpose): boolean {
  return purpose === 'batch' ? prefix === '' : purpose !== 'addition';
}

/** Returns all writes of the transaction. Events are not stored under a prefix whose reserve is in use. */
function writesOf(draft: Draft, reservesInUse: readonly Reserve[]): Write[] {
  const writes = [...draft.writes.values()].filter((one) => !('by' in one) || one.by !== 0);
  for (const [stream, events] of draft.events) {
    const isKept = !reservesInUse.some(({ prefix }) => stream.startsWith(prefix));
    writes.push(...writesOfEvents(stream, events, isKept));
  }
  return writes;
}

import { type CallOptions, QuorateError } from '@quorate/client';
import { root } from '../layout.js';
import { uniqueName } from '../unique-name.js';
import type { Draft, Write } from './draft.js';
import { isStoreFull } from './patience.js';
import type { Store } from './store.js';
import { writesOfEvents } from './streams.js';

/** An outage stops this time. A worker that is cut off for longer has lost its jobs anyway. */
const receiptLifetime = { ttlMs: 10 * 60_000 };

/** An addition never uses the reserve. */
export type Purpose = 'addition' | 'work' | 'other';

/**
 * Sends one transaction at a time. Each transaction replaces a receipt, so its outcome can be found out after an outage of
 * any length.
 */
export class Committer {
  readonly #receipt = `${root}receipts/${uniqueName()}`;
  /** The receipt of a transaction with an unknown outcome. */
  #doubted: string | null = null;

  constructor(private readonly store: Store) {}

  get isInDoubt(): boolean {
    return this.#doubted !== null;
  }

  /** Returns false after a conflict. The cache then has the present values. */
  async commit(draft: Draft, purpose: Purpose, options: CallOptions): Promise<boolean> {
    const { db, cache, reserve } = this.store;
    const isWrite = draft.writes.size + draft.events.size > 0;
    if (!isWrite && draft.conditions.size === 0) return true;
    const receipt = uniqueName();
    if (isWrite) {
      if (reserve.needsRefill) await reserve.refill(options);
      draft.get(this.#receipt, 'probably missing');
      draft.set(this.#receipt, receipt, receiptLifetime);
    }
    const usesReserve = isWrite && reserve.isInUse && purpose !== 'addition';
    const transaction = { if: [...draft.conditions.values()], then: writesOf(draft, !usesReserve) };
    if (usesReserve) await reserve.payFor(transaction, purpose === 'work', options);

    let result;
    try {
      result = await db.txn(transaction, options);
    } catch (error) {
      const isUnknown = error instanceof QuorateError && error.outcome === 'unknown';
      if (isWrite && isUnknown) this.#doubted = receipt;
      if (!isStoreFull(error) || usesReserve || purpose === 'addition') throw error;
      reserve.use();
      return false;
    }
    if (result.succeeded) this.store.committed(transaction.then, result);
    else await cache.load(draft.conditions.keys(), options);
    return result.succeeded;
  }

  /** For a transaction whose callers were told that its outcome is unknown. The next transaction has a condition on the receipt. */
  forgetDoubt(): void {
    this.#doubted = null;
  }

  /** Whether the doubted transaction was applied. If not, a new receipt makes sure that a late copy fails. */
  async resolveDoubt(options: CallOptions): Promise<boolean> {
    const key = this.#receipt;
    const check = {
      if: [{ key, value: this.#doubted ?? '' }],
      else: [{ type: 'set', key, value: uniqueName(), ...receiptLifetime } as const],
    };
    const { succeeded } = await this.store.db.txn(check, options).catch((error: unknown) => {
      // Only the first receipt needs room.
      if (isStoreFull(error)) return { succeeded: false };
      throw error;
    });
    this.#doubted = null;
    return succeeded;
  }
}

function writesOf(draft: Draft, keepsEvents: boolean): Write[] {
  const writes = [...draft.writes.values()].filter((one) => !('by' in one) || one.by !== 0);
  for (const [stream, events] of draft.events) {
    writes.push(...writesOfEvents(stream, events, keepsEvents));
  }
  return writes;
}

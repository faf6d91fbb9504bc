import {
  type CallOptions,
  type Condition,
  QuorateError,
  type TransactionResult,
} from '@quorate/client';
import { withoutOrder } from '@quorate/client/internals';
import { root } from '../layout.js';
import { uniqueName } from '../unique-name.js';
import type { Draft, Write } from './draft.js';
import { isStoreFull } from './retry-policy.js';
import { NoSpaceError, type Reserve } from './reserve.js';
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

/** A transaction that was sent. */
export interface Sent {
  readonly conditions: readonly Condition[];
  readonly writes: readonly Write[];
  /** The value that it gives the receipt. A transaction that only checks its reads has none. */
  readonly receipt: string | undefined;
  readonly purpose: Purpose;
  readonly reserves: readonly Reserve[];
  /** The bytes that it needs under the prefix of each reserve. */
  readonly needs: ReadonlyMap<Reserve, number>;
  /** Resolves with undefined if there was nothing to send. */
  readonly answer: Promise<TransactionResult | undefined>;
  hasSucceeded: boolean;
  /** Whether its outcome is unknown. */
  isInDoubt: boolean;
}

/**
 * Sends transactions as a chain. Each writes a new value to a key called the receipt, on the condition that the receipt has the value
 * of the transaction before it. So they are applied in their order, none is applied after one that has failed, and the receipt shows
 * how many were applied, even after a long outage.
 */
export class Committer {
  readonly #key = `${root}receipts/${uniqueName()}`;
  /** The receipt's value before the oldest open transaction, or undefined if the key is missing. */
  #receipt: string | undefined;
  /** The reserves that the next attempt needs. No refill comes between the attempts, because it could end their use each time. */
  readonly #neededReserves = new Set<Reserve>();

  constructor(private readonly store: Store) {}

  /**
   * Whether the draft may be sent before `previous` has its answer. A small draft waits for more steps, because each transaction
   * has a fixed cost on all nodes. Where room is short, each draft waits, because its checks read the present use.
   */
  mayFollow(previous: Sent, draft: Draft, purpose: Purpose): boolean {
    if (previous.receipt === undefined || !draft.isWrite || !draft.isHalfFull) return false;
    if (purpose === 'addition' && !this.store.headroom.isFarFromLimits) return false;
    return !this.#reservesFor(draft).some(({ isInUse, needsRefill }) => isInUse || needsRefill);
  }

  /** Resolves before the answer. Rejects only if nothing was sent. */
  async send(
    draft: Draft,
    purpose: Purpose,
    previous: Sent | undefined,
    options: CallOptions,
  ): Promise<Sent> {
    const receipt = draft.isWrite ? uniqueName() : undefined;
    const reserves = draft.isWrite ? await this.#reservesInUse(draft, purpose, options) : [];
    const transaction = { if: [...draft.conditions.values()], then: writesOf(draft, reserves) };
    if (receipt !== undefined) {
      transaction.if.push(this.#hasValue(previous?.receipt ?? this.#receipt));
      transaction.then.push(this.#write(receipt));
    }
    if (purpose === 'addition') await this.store.headroom.check(transaction.then, options);
    const needs = new Map<Reserve, number>();
    for (const reserve of reserves) {
      needs.set(reserve, await reserve.payFor(transaction, purpose === 'work', options));
    }

    const { if: conditions, then: writes } = transaction;
    // The receipt orders the chain, so its transactions may be in flight together.
    const answer =
      conditions.length > 0
        ? this.store.db.txn(transaction, withoutOrder(options))
        : Promise.resolve(undefined);
    const state = { hasSucceeded: false, isInDoubt: false };
    const sent = { conditions, writes, receipt, purpose, reserves, needs, answer, ...state };
    // `isCommitted` handles an error, unless an earlier transaction has failed. This one cannot be applied then.
    answer.then((result) => (sent.hasSucceeded = result?.succeeded ?? true)).catch(() => null);
    return sent;
  }

  /** Waits for the answer to the oldest open transaction. Returns false after a conflict. The cache then has the present values. */
  async isCommitted(sent: Sent, options: () => CallOptions): Promise<boolean> {
    const { cache, reserves } = this.store;
    let result;
    try {
      result = await sent.answer;
    } catch (error) {
      const isUnknown = error instanceof QuorateError && error.outcome === 'unknown';
      sent.isInDoubt = isUnknown && sent.receipt !== undefined;
      const reserve = !sent.isInDoubt && isStoreFull(error) && reserves.forRefusal(error.prefix);
      if (!reserve || sent.reserves.includes(reserve) || !mayUse(reserve, sent.purpose)) {
        this.endAttempts();
        const neededBytes = reserve && sent.needs.get(reserve);
        throw neededBytes ? new NoSpaceError(error, neededBytes) : error;
      }
      // A new reserve does not know its size until its first refill.
      if (reserve.needsRefill) await reserve.refill(options());
      reserve.use();
      this.#neededReserves.add(reserve);
      return false;
    }
    if (result === undefined) return true;
    if (result.succeeded) {
      this.endAttempts();
      this.#receipt = sent.receipt ?? this.#receipt;
      this.store.committed(sent.writes, result);
    } else {
      for (const reserve of sent.reserves) this.#neededReserves.add(reserve);
      await cache.load(
        sent.conditions.flatMap((one) => ('key' in one ? one.key : [])),
        options(),
      );
      if (sent.receipt !== undefined) this.#receipt = cache.get(this.#key)?.value;
    }
    return result.succeeded;
  }

  /** Call this when no retry follows, so that a later transaction does not pay from a reserve without need. */
  endAttempts(): void {
    this.#neededReserves.clear();
  }

  /** Returns whether the oldest of the open transactions was applied. If not, this replaces the receipt, so that a late copy of it fails. */
  async resolveDoubt(open: readonly Sent[], options: CallOptions): Promise<boolean> {
    const replacement = uniqueName();
    const check = {
      if: [this.#hasValue(this.#receipt)],
      then: [this.#write(replacement)],
      else: [{ type: 'get', key: this.#key } as const],
    };
    const result = await this.store.db.txn(check, options).catch((error: unknown) => {
      // Only a new receipt key needs room. So this refusal shows that no transaction has written the key.
      if (isStoreFull(error)) return undefined;
      throw error;
    });
    const found = result?.succeeded ? replacement : result?.results[0]?.found?.value;
    const isApplied = open.some(({ receipt }) => found !== undefined && receipt === found);
    this.#receipt = isApplied ? open[0]?.receipt : found;
    return isApplied;
  }

  #hasValue(value: string | undefined): Condition {
    return value === undefined ? { key: this.#key, exists: false } : { key: this.#key, value };
  }

  #write(value: string): Write {
    return { type: 'set', key: this.#key, value, ...receiptLifetime };
  }

  #reservesFor(draft: Draft): Reserve[] {
    return this.store.reserves.covering([...draft.writes.keys(), ...draft.events.keys()]);
  }

  /** Refills the reserves of a transaction if that is due, and returns those from which it must pay. */
  async #reservesInUse(draft: Draft, purpose: Purpose, options: CallOptions): Promise<Reserve[]> {
    const all = this.#reservesFor(draft);
    for (const reserve of all) {
      if (this.#neededReserves.has(reserve)) reserve.use();
      else if (reserve.needsRefill) await reserve.refill(options);
    }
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
    const paying = reservesInUse.filter(({ prefix }) => stream.startsWith(prefix));
    writes.push(...writesOfEvents(stream, events, paying));
  }
  return writes;
}

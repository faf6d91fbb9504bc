import type { Consistency } from '@quorate/contract';
import { type Problem, problemOf } from '../../../api/failure.js';
import type { Address } from '../../../api/node-stream.js';
import { pageTime } from '../../../state/page-clock.js';
import { type Expiry, expiryOf, type KeyState } from '../logic/key-state.js';
import {
  type Found,
  renamedKeyOf,
  type Replaced,
  type Shown,
  type WriteOperation,
} from '../logic/kv-request.js';
import { mayBeApplied, newIdempotencyKey } from '../logic/retry.js';
import { readKey, writeKey } from './kv-api.js';

/** A key as a read has found it; null if it does not exist. */
export type Present = (Found & { readonly expiry: Expiry }) | null;

/**
 * One write from this page, and what it takes to undo it. It is applied at most once, however
 * often it is sent.
 */
export class Write {
  /** The node of the latest attempt. */
  address: Address;
  operation: WriteOperation;
  /** The entry that has made the change; null until a node has acknowledged it. */
  index = $state<number | null>(null);
  /** Why the latest attempt failed. */
  problem = $state.raw<Problem | null>(null);
  /** Whether an attempt has failed, but may have been applied. */
  isInDoubt = $state(false);
  /** False while it is being undone, and once that is done or impossible. */
  isUndoable = $state(false);
  /** What it has left in its key, once it is done. */
  left: KeyState = null;
  /** Whether it takes the key back to an earlier state. Undoing such a write is a redo. */
  readonly isUndo: boolean = false;
  /** That of the replaced value; null if the write has kept it, or there was none. */
  protected replacedExpiry = $state.raw<Expiry | null>(null);
  #firstSentAt: number | undefined;
  readonly #idempotencyKey = newIdempotencyKey();

  constructor(
    address: Address,
    operation: WriteOperation,
    public before: Replaced,
  ) {
    this.operation = $state.raw(operation);
    this.address = $state.raw(address);
  }

  /** The value that it has written; null for a deletion, and until it is done. */
  get result(): Shown | null {
    const { operation, index } = this;
    return operation.verb === 'set' && index !== null ? { ...operation, index } : null;
  }

  /** The page time at which the replaced value would have expired; Infinity with a lease. */
  get deadline(): number {
    return this.replacedExpiry?.latest ?? Infinity;
  }

  /** The operation that restores what this one has replaced; null if that is unknown or expired. */
  inverse(): WriteOperation | null {
    const { before, operation, deadline } = this;
    const { key } = operation;
    if (operation.verb === 'set' && operation.from !== undefined) {
      return { ...operation, key: operation.from, from: key };
    }
    const leftMs = Math.ceil(deadline - pageTime());
    if (before === 'any' || leftMs <= 0) return null;
    if (before === null) return { verb: 'remove', key };
    if (operation.verb === 'set' && operation.keepTtl) return { ...operation, value: before.value };
    const ttlMs = deadline === Infinity ? undefined : leftMs;
    return { verb: 'set', key, value: before.value, ttlMs, lease: this.replacedExpiry?.lease };
  }

  /** Never rejects. */
  async send(address: Address): Promise<void> {
    [this.address, this.problem] = [address, null];
    let isSent = false;
    try {
      await this.prepare();
      isSent = true;
      const { operation, before } = this;
      this.#firstSentAt ??= pageTime();
      const { index } = await writeKey(address, operation, before, this.#idempotencyKey);
      const kept = keepsLifetime(operation) ? await this.#expiryAfter(index) : undefined;
      this.settle(index, this.#firstSentAt, kept);
    } catch (error) {
      const problem = problemOf(error, 'change');
      this.problem = isSent ? problem : Object.assign(problem, { outcome: 'not-applied' });
      this.isInDoubt = mayBeApplied(this.problem, this.isInDoubt);
    }
  }

  /**
   * Records that a node has acknowledged the write.
   * @param sentAt the page time of the first attempt
   * @param expiry by default, that of the operation
   */
  settle(index: number, sentAt: number, expiry?: Expiry): void {
    const { operation, before } = this;
    this.left =
      operation.verb === 'set'
        ? { value: operation.value, expiry: expiry ?? expiryOf(operation, sentAt, pageTime()) }
        : null;
    [this.index, this.isInDoubt, this.isUndoable] = [index, false, before !== 'any'];
  }

  /**
   * The expiry that the write has kept, from the node that has applied it; undefined if unknown.
   */
  async #expiryAfter(index: number): Promise<Expiry | undefined> {
    const present = await this.readPresent(this.operation.key, 'local').catch(() => null);
    return present?.index === index ? present.expiry : undefined;
  }

  /**
   * Runs before each attempt. A touch changes a key's TTL or lease without a new index, so the
   * write's condition does not show that they are still as the user saw them.
   */
  protected async prepare(): Promise<void> {
    const { operation, before } = this;
    if (before === null || before === 'any' || keepsLifetime(operation)) return;
    const present = await this.readPresent();
    // With another index, the write fails, or an earlier attempt was applied.
    if (present?.index === before.index) this.replacedExpiry = present.expiry;
  }

  /** @param key by default, the key whose value the write replaces or moves */
  protected async readPresent(
    key = renamedKeyOf(this.operation) ?? this.operation.key,
    consistency: Consistency = 'linearizable',
  ): Promise<Present> {
    const sentAt = pageTime();
    const found = await readKey({ address: this.address, consistency }, key);
    return found && { ...found, expiry: expiryOf(found, sentAt, pageTime()) };
  }
}

export const keepsLifetime = (operation: WriteOperation): boolean =>
  operation.verb === 'set' && operation.keepTtl === true;

/** Whether nothing was written because the key was not as expected. */
export const isConflict = (problem: Problem | null) => problem?.code === 'condition-failed';

import { QuorateError } from '@quorate/client';
import { type Problem, problemOf } from '../../../api/failure.js';
import type { Address } from '../../../api/node-stream.js';
import { pageTime } from '../../../state/page-clock.js';
import type { Replaced, Shown, WriteOperation } from '../logic/kv-request.js';
import { mayBeApplied, newIdempotencyKey } from '../logic/retry.js';
import { readKey, writeKey } from './kv-api.js';

/** One write from this page, and what it takes to undo it. It is applied at most once, however often it is sent. */
export class Write {
  /** The node of the latest attempt. */
  address: Address;
  /** The entry that has made the change; null until a node has acknowledged it. */
  index = $state<number | null>(null);
  /** Why the latest attempt failed. */
  problem = $state.raw<Problem | null>(null);
  /** Whether an attempt has failed, but may have been applied. */
  isInDoubt = $state(false);
  /** What it has left in its key, once it is done. An undo that restores this value gives it a new index. */
  result = $state.raw<Shown | null>(null);
  /** False while it is being undone, and once that is done or impossible. */
  isUndoable = $state(false);
  /** Page time at which the replaced value would have expired. With a lease, only the cluster knows. */
  deadline = $state(Infinity);
  #lease: number | undefined;
  readonly #idempotencyKey = newIdempotencyKey();

  /** @param undone the write that this one undoes, until it has done so */
  constructor(
    address: Address,
    readonly operation: WriteOperation,
    readonly before: Replaced,
    readonly isUndo: boolean,
    public undone: Write | null,
  ) {
    this.address = $state.raw(address);
  }

  /** The operation that restores what this one has replaced; null if that is unknown, or has expired. */
  inverse(): WriteOperation | null {
    const { before, operation, deadline } = this;
    const { key } = operation;
    const leftMs = Math.ceil(deadline - pageTime());
    if (before === 'any' || leftMs <= 0) return null;
    if (before === null) return { verb: 'remove', key };
    const ttlMs = deadline === Infinity ? undefined : leftMs;
    const keepTtl = keepsLifetime(operation);
    return { verb: 'set', key, value: before.value, keepTtl, ttlMs, lease: this.#lease };
  }

  /** Never rejects. */
  async send(address: Address): Promise<void> {
    const { operation, before } = this;
    [this.address, this.problem] = [address, null];
    let isSent = false;
    try {
      await this.#readLifetime();
      isSent = true;
      const { index } = await writeKey(address, operation, before, this.#idempotencyKey);
      this.result = operation.verb === 'set' ? { ...operation, index } : null;
      [this.index, this.isInDoubt, this.isUndoable] = [index, false, before !== 'any'];
    } catch (error) {
      const problem = problemOf(error, 'change');
      this.problem = isSent ? problem : Object.assign(problem, { outcome: 'not-applied' });
      this.isInDoubt = mayBeApplied(this.problem, this.isInDoubt);
    }
  }

  /** A touch changes a key's TTL or lease without a new index, so the write's condition does not show that they are as the user saw them. */
  async #readLifetime(): Promise<void> {
    const { address, operation, before } = this;
    if (before === null || before === 'any' || keepsLifetime(operation)) return;
    const now = await readKey({ address, consistency: 'linearizable' }, operation.key);
    // The write then fails, or an earlier attempt was applied.
    if (now?.index !== before.index) return;
    if (this.undone !== null && wasTouched(now, this.undone.operation)) {
      throw new QuorateError('condition-failed', 'Another client has changed the expiry.');
    }
    this.#lease = now.lease;
    this.deadline = now.lease === undefined ? pageTime() + (now.ttlMs ?? Infinity) : Infinity;
  }
}

/** Whether a key's TTL or lease cannot be what this write has given it. A shorter TTL may only have run down. */
function wasTouched(now: Shown, written: WriteOperation): boolean {
  if (written.verb !== 'set' || written.keepTtl) return false;
  if (now.lease !== undefined || written.lease !== undefined) return now.lease !== written.lease;
  if (now.ttlMs === undefined || written.ttlMs === undefined) return now.ttlMs !== written.ttlMs;
  return now.ttlMs > written.ttlMs;
}

const keepsLifetime = (operation: WriteOperation) => operation.verb === 'set' && operation.keepTtl;

import type { TxnRequest } from '@quorate/contract';
import { type Problem, problemOf } from '../../../api/failure.js';
import type { Address } from '../../../api/node-stream.js';
import { pageTime } from '../../../state/page-clock.js';
import { placeName } from '../../../text/cluster.js';
import { failureText } from '../../../text/failure.js';
import { visible } from '../../../text/visible.js';
import { copyTxn, type CopyVerb } from '../logic/copy-txn.js';
import type { Found } from '../logic/kv-request.js';
import { mayBeApplied, newIdempotencyKey } from '../logic/retry.js';
import { readKey, transact } from './kv-api.js';
import type { Writes } from './writes.svelte.js';

/** Renames or duplicates a key in one transaction, which never overwrites a key. */
export class KeyCopy {
  to: string;
  shown: Found;
  isBusy = $state(false);
  /** Why the latest attempt failed. */
  failure = $state<string | null>(null);
  /** The transaction that was sent, until its outcome is known. */
  #pending = $state.raw<{ to: string; txn: TxnRequest; id: string; sentAt: number } | null>(null);

  constructor(
    readonly verb: CopyVerb,
    readonly from: string,
    shown: Found,
    private readonly writes: Writes,
  ) {
    this.to = $state(from);
    this.shown = $state.raw(shown);
  }

  /** Whether the transaction for this name may have been applied. `run` then sends it again. */
  get isPending(): boolean {
    return this.#pending?.to === this.to;
  }

  /** Returns whether the new key is written. After `cancelled`, no transaction is sent. */
  async run(address: Address, cancelled: AbortSignal): Promise<boolean> {
    const { verb, from, to, isPending: isRetry } = this;
    [this.isBusy, this.failure] = [true, null];
    try {
      if (this.#pending?.to !== to) {
        if (!(await this.#isAsShown(address)) || cancelled.aborted) return false;
        const txn = copyTxn(verb, from, to, this.shown);
        this.#pending = { to, id: newIdempotencyKey(), txn, sentAt: pageTime() };
      }
      const { txn, id, sentAt } = this.#pending;
      const { succeeded, index } = await transact(address, txn, id);
      this.#pending = null;
      if (succeeded) {
        const { value, ttlMs, lease } = this.shown;
        const created = { key: to, value, ttlMs, lease, ...(verb === 'Rename' && { from }) };
        this.writes.addCreated(address, { verb: 'set', ...created }, index, sentAt);
      } else if (await this.#isAsShown(address)) {
        this.failure = `“${visible(to)}” exists already. Nothing was changed. Choose another name.`;
      }
      return succeeded;
    } catch (error) {
      const problem = problemOf(error, 'change');
      if (!mayBeApplied(problem, isRetry) && this.isPending) this.#pending = null;
      this.failure = this.#explain(problem);
      return false;
    } finally {
      this.isBusy = false;
    }
  }

  /** Also updates the lease and the TTL, which a touch changes without a new index. */
  async #isAsShown(address: Address): Promise<boolean> {
    const { index, lease } = this.shown;
    const now = await readKey({ address, consistency: 'linearizable' }, this.from);
    this.shown = now ?? this.shown;
    if (now?.index === index) return true;
    this.failure = now
      ? 'The key changed in the meantime. Nothing was written. Check its new value, and confirm again.'
      : `The key was deleted, or ${lease ? `its lease ${lease} has ended` : 'has expired'}. Nothing was written.`;
    return false;
  }

  #explain(problem: Problem): string {
    if (this.isPending) return `The latest request failed: ${problem.message}`;
    if (problem.code === 'lease-not-found') return 'The lease has ended. Nothing was changed.';
    if (problem.code !== 'quota-exceeded') return failureText(problem);
    return `${placeName(problem.prefix)} is full. Nothing was changed. Free some space, and try again.`;
  }
}

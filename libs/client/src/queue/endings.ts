import { hasCode, QuorateError } from '../error.js';
import type { Operation } from '../keys/transaction.js';
import type { Groups } from './groups.js';
import { type Failure, type Layout, type Ticket, ticketAfter } from './layout.js';
import { maxRetryMs, type WorkSettings } from './options.js';
import { textOf } from './results.js';

/**
 * The ways in which an attempt ends. Each removes the attempt's ticket, and happens only if that ticket still exists. So an attempt
 * ends once, even if a worker tries a second way after an unknown outcome.
 */
export class Endings {
  constructor(
    private readonly groups: Groups,
    private readonly layout: Layout,
    private readonly settings: WorkSettings,
  ) {}

  async finish(running: Ticket, writes: readonly Operation[]): Promise<void> {
    await this.#end(running, [
      ...writes,
      { type: 'remove', key: this.layout.key('jobs', running.id) },
    ]);
  }

  /** The job returns to its former place, and the attempt does not count. */
  async giveBack(running: Ticket, former: Ticket): Promise<void> {
    await this.#end(running, [this.layout.put(former), this.layout.ring()]);
  }

  async fail(running: Ticket, error: unknown, { isStalled = false } = {}): Promise<void> {
    const { id, attempts } = running;
    const hasAttemptsLeft = attempts < this.settings.attempts;
    const isEnded = hasAttemptsLeft
      ? await this.#retry(running, isStalled)
      : await this.#giveUp(running, error);
    if (isEnded) this.settings.onError(error, { id, attempt: attempts });
  }

  /** Ends an attempt whose worker has ended. A job stalls if that happens in its second attempt or later, or before its last. */
  interrupt(running: Ticket): Promise<void> {
    const message = 'The worker has died, was blocked or was cut off while it ran the job.';
    const isStalled = running.attempts >= Math.min(2, this.settings.attempts - 1);
    return this.fail(running, new QuorateError('lease-lost', message), { isStalled });
  }

  /** The random part keeps jobs that have failed together from returning at the same moment. */
  #retry(running: Ticket, isStalled: boolean): Promise<boolean> {
    const doublings = Math.min(running.attempts - 1, 32);
    const pauseMs = this.settings.retryMs * 2 ** doublings * (1 + Math.random() / 2);
    const next = ticketAfter(Math.min(pauseMs, maxRetryMs), running.id, running.attempts);
    const ticket = isStalled ? ({ ...next, state: 'stalled' } as const) : next;
    return this.#end(running, [this.layout.put(ticket), this.layout.ring()]);
  }

  /** Without its error, a failure is no larger than the ticket that it replaces. */
  async #giveUp(running: Ticket, error: unknown): Promise<boolean> {
    const key = this.layout.key('failed', running.id);
    const record = (text: string) => {
      const failure: Failure = [Date.now(), running.attempts, text];
      return this.#end(running, [{ type: 'set', key, value: JSON.stringify(failure) }]);
    };
    try {
      return await record(textOf(error));
    } catch (refusal) {
      if (hasCode(refusal, 'quota-exceeded')) return record('');
      throw refusal;
    }
  }

  #end(running: Ticket, operations: readonly Operation[]): Promise<boolean> {
    const key = this.layout.keyOf(running);
    const then = [...operations, { type: 'remove', key } as const];
    return this.groups.run({ job: running.id, if: [{ key, exists: true }], then });
  }
}

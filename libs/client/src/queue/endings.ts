import { isObject, tagOf } from '../arguments/check-options.js';
import { hasCode } from '../error.js';
import type { Operation } from '../keys/transaction.js';
import type { Groups } from './groups.js';
import { type Failure, type Layout, type Ticket, ticketAfter } from './layout.js';
import { maxRetryMs, type WorkSettings } from './options.js';

const maxErrorLength = 1000;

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

  async fail(running: Ticket, error: unknown): Promise<void> {
    const { id, attempts } = running;
    const hasAttemptsLeft = attempts < this.settings.attempts;
    const isEnded = await (hasAttemptsLeft ? this.#retry(running) : this.#giveUp(running, error));
    if (isEnded) this.settings.onError(error, { id, attempt: attempts });
  }

  /** The random part separates the jobs that one of them has interrupted by killing their worker. */
  #retry(running: Ticket): Promise<boolean> {
    const doublings = Math.min(running.attempts - 1, 32);
    const pauseMs = this.settings.retryMs * 2 ** doublings * (1 + Math.random() / 2);
    const ticket = ticketAfter(Math.min(pauseMs, maxRetryMs), running.id, running.attempts);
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
      return await record(textOf(error).slice(0, maxErrorLength));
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

function textOf(error: unknown): string {
  if (!isObject(error)) return String(error);
  return typeof error.message === 'string' ? error.message : `An ${tagOf(error)} was thrown.`;
}

import { type Operation, QuorateError } from '@quorate/client';
import { kindOf } from '@quorate/client/internals';
import type { WorkerContext } from './context.js';
import { Groups } from '../groups.js';
import { type Failure, placeAt, type RunningTicket, type Ticket, ticketAfter } from '../layout.js';
import { maxRetryMs } from '../options.js';
import { textOf } from './results.js';

/**
 * The ways in which an attempt ends. Each removes the attempt's ticket, and happens only if that ticket still exists. So an attempt
 * ends once, whichever workers try it and however often, and an ending needs no lock.
 */
export class Endings {
  readonly #groups: Groups;

  constructor(private readonly context: WorkerContext) {
    this.#groups = new Groups(context.db, context.terms);
  }

  /** The attempt fails if the cluster refuses the writes. */
  async finish(running: RunningTicket, writes: readonly Operation[]): Promise<void> {
    const key = this.context.layout.key('jobs', running.id);
    try {
      await this.#end(running, [...writes, { type: 'remove', key }]);
    } catch (error) {
      if (kindOf(error) === 'ended') throw error;
      await this.fail(running, error);
    }
  }

  /** The job returns to its former place or to the front, and the attempt does not count. */
  async giveBack(running: RunningTicket, former?: Ticket): Promise<void> {
    const { layout } = this.context;
    const attempts = Math.max(running.attempts - 1, 0);
    const ticket = former ?? { state: 'waiting', place: placeAt(0), attempts, id: running.id };
    await this.#end(running, [layout.put(ticket)], layout.ring());
  }

  async fail(running: RunningTicket, error: unknown): Promise<void> {
    try {
      await this.#count(running, error, false);
    } finally {
      this.#report(running, error);
    }
  }

  /** Ends an attempt whose worker has ended. A job stalls if that happens in its second attempt or later, or before its last. */
  async interrupt(running: RunningTicket): Promise<void> {
    const message = 'The worker has died, was blocked or was cut off while it ran the job.';
    const error = new QuorateError('lease-lost', message);
    const isStalled = running.attempts >= Math.min(2, this.context.settings.attempts - 1);
    if (await this.#count(running, error, isStalled)) this.#report(running, error);
  }

  #report({ id, attempts }: Ticket, error: unknown): void {
    this.context.settings.onError(error, { id, attempt: attempts });
  }

  /** Without the error's text, a job takes no more room than while it ran. */
  async #count(running: RunningTicket, error: unknown, isStalled: boolean): Promise<boolean> {
    const record = (text: string) =>
      running.attempts < this.context.settings.attempts
        ? this.#retry(running, text, isStalled)
        : this.#giveUp(running, text);
    try {
      return await record(textOf(error));
    } catch (refusal) {
      if (kindOf(refusal) === 'ended') throw refusal;
      return record('');
    }
  }

  /** The random part keeps jobs that have failed together from returning at the same moment. */
  #retry(running: RunningTicket, error: string, isStalled: boolean): Promise<boolean> {
    const { layout, settings } = this.context;
    const doublings = Math.min(running.attempts - 1, 32);
    const pauseMs = settings.retryMs * 2 ** doublings * (1 + Math.random() / 2);
    const next = ticketAfter(Math.min(pauseMs, maxRetryMs), running.id, running.attempts);
    const ticket = isStalled ? ({ ...next, state: 'stalled' } as const) : next;
    return this.#end(running, [layout.put(ticket, error)], layout.ring());
  }

  /** Writes the data again, for the reason that `mayHaveFailed` gives. */
  async #giveUp(running: RunningTicket, error: string): Promise<boolean> {
    const { db, layout, terms } = this.context;
    const data = await this.context.retry(() => db.getEntry(layout.key('jobs', running.id), terms));
    if (data === null) return this.#end(running, []);
    const failure: Failure = [Date.now(), running.attempts, error];
    const record = {
      type: 'set',
      key: layout.key('failed', running.id),
      value: JSON.stringify(failure),
    } as const;
    const { key, value, encoding } = data;
    try {
      return await this.#end(running, [{ type: 'set', key, value, encoding }, record]);
    } catch (refusal) {
      // A proxy may refuse the size of the data. The job must fail all the same.
      if (kindOf(refusal) !== 'too-large') throw refusal;
      return this.#end(running, [record]);
    }
  }

  #end(
    running: RunningTicket,
    operations: readonly Operation[],
    ring?: Operation,
  ): Promise<boolean> {
    const { layout } = this.context;
    const [job, key] = [layout.key('jobs', running.id), layout.keyOf(running)];
    const then = [...operations, { type: 'remove', key } as const];
    const step = { job, if: [{ key, index: running.index }], then, ring, isRepeatable: true };
    return this.context.retry(() => this.#groups.run(step));
  }
}

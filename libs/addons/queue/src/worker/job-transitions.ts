import { type Condition, type Operation, QuorateError } from '@quorate/client';
import { hasCode, kindOf } from '@quorate/client/internals';
import type { WorkerContext } from './context.js';
import { TransactionBatcher } from '../transaction-batcher.js';
import {
  type Failure,
  sortableTime,
  type RunningTicket,
  type Ticket,
  ticketAfter,
} from '../layout.js';
import { maxRetryMs } from '../options.js';
import { changesOf, textOf } from './results.js';

/** How a job with attempts left runs again. A job that may kill its worker runs alone. */
type Retry = 'with others' | 'alone' | 'never';

/**
 * Stores the end of an attempt: the job is finished, returns to the queue, or fails. Each transition removes the running ticket, on the
 * condition that it is unchanged. So an attempt ends once, whichever workers try it and however often, and no lock is needed.
 */
export class JobTransitions {
  readonly #batcher: TransactionBatcher;
  /** Resolves when the jobs without conditions whose handlers have returned so far have ended. */
  #earlierEnds = Promise.resolve();

  constructor(private readonly context: WorkerContext) {
    this.#batcher = new TransactionBatcher(context.db, context.callOptions);
  }

  /**
   * Applies the writes in a handler's result, and removes the job. If a condition is false, or a
   * node or a proxy rejects the writes, the attempt fails instead. A malformed result fails the job
   * permanently, because a retry would repeat the handler's work and return it again.
   */
  async finish(running: RunningTicket, result: unknown): Promise<void> {
    const { layout } = this.context;
    const key = layout.key('jobs', running.id);
    try {
      const { conditions, writes } = changesOf(result, layout.name);
      const operations = [...writes, { type: 'remove', key } as const];
      if (conditions.length > 0) await this.#endIf(conditions, running, operations);
      else await this.#track(this.#end(running, operations));
    } catch (error) {
      if (kindOf(error) === 'ended') throw error;
      const isMalformed = hasCode(error, 'invalid-argument') || hasCode(error, 'bad-request');
      await this.fail(running, error, isMalformed ? 'never' : 'with others');
    }
  }

  /** Returns the job to the queue, and does not count the attempt. Without its former ticket, the job goes to the front. */
  async giveBack(running: RunningTicket, former?: Ticket): Promise<void> {
    const { layout } = this.context;
    const attempts = Math.max(running.attempts - 1, 0);
    const ticket = former ?? {
      state: 'waiting',
      timeOrWorker: sortableTime(0),
      attempts,
      id: running.id,
    };
    await this.#end(running, [layout.put(ticket)], layout.notify());
  }

  async fail(running: RunningTicket, error: unknown, retry: Retry = 'with others'): Promise<void> {
    try {
      await this.#storeFailure(running, error, retry);
    } finally {
      this.#report(running, error);
    }
  }

  /**
   * Ends an attempt whose worker has died. From its second attempt on, or if only one attempt is left, the job is suspected of killing
   * workers, and gets a stalled ticket.
   */
  async failForDeadWorker(running: RunningTicket): Promise<void> {
    const message = 'The worker has died, was blocked or was cut off while it ran the job.';
    const error = new QuorateError('lease-lost', message);
    const isStalled = running.attempts >= Math.min(2, this.context.settings.attempts - 1);
    const retry = isStalled ? 'alone' : 'with others';
    if (await this.#storeFailure(running, error, retry)) this.#report(running, error);
  }

  #report({ id, attempts }: Ticket, error: unknown): void {
    this.context.settings.onError(error, { id, attempt: attempts });
  }

  /** Stores a failed attempt. If that is refused, it leaves out the error's text, so that the job needs no more room than while it ran. */
  async #storeFailure(running: RunningTicket, error: unknown, retry: Retry): Promise<boolean> {
    const record = (text: string) =>
      retry !== 'never' && running.attempts < this.context.settings.attempts
        ? this.#retry(running, text, retry === 'alone')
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
    return this.#end(running, [layout.put(ticket, error)], layout.notify());
  }

  /** Fails the job for good. `mayHaveFailed` explains why this writes the job's data again. */
  async #giveUp(running: RunningTicket, error: string): Promise<boolean> {
    const { db, layout, callOptions } = this.context;
    const data = await this.context.retry(() =>
      db.getEntry(layout.key('jobs', running.id), callOptions),
    );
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
    notification?: Operation,
  ): Promise<boolean> {
    const transaction = {
      ...this.#transactionOf(running, operations),
      job: this.context.layout.key('jobs', running.id),
      notification,
      isRepeatable: true,
    };
    return this.context.retry(() => this.#batcher.run(transaction));
  }

  #track(ending: Promise<boolean>): Promise<boolean> {
    this.#earlierEnds = Promise.allSettled([this.#earlierEnds, ending]).then(() => undefined);
    return ending;
  }

  /**
   * Ends an attempt on a handler's conditions. It joins no batch, because a batch tests all
   * conditions before its first write, and a false one would make each of its jobs go alone. It
   * waits for the earlier batches instead, so that the conditions see their writes.
   * @throws QuorateError `condition-failed`
   */
  async #endIf(
    conditions: readonly Condition[],
    running: RunningTicket,
    operations: readonly Operation[],
  ): Promise<void> {
    const { context } = this;
    const { db, layout, callOptions } = context;
    const transaction = this.#transactionOf(running, operations, conditions);
    await this.#earlierEnds;
    const { succeeded } = await context.retry(() => db.txn(transaction, callOptions));
    if (succeeded) return;
    // The ticket is gone if another worker has taken the job, or if this was a retry of an applied
    // transaction. It never returns with its index, so if it is there, another condition was false.
    const ticket = await context.retry(() => db.getEntry(layout.keyOf(running), callOptions));
    if (ticket?.index !== running.index) return;
    const message = `A condition that the handler has returned is false. Nothing was written. Let the handler read the keys again in each attempt.`;
    throw new QuorateError('condition-failed', message);
  }

  /** The ticket comes last, so that an error names positions in the handler's own lists. */
  #transactionOf(
    running: RunningTicket,
    operations: readonly Operation[],
    conditions: readonly Condition[] = [],
  ) {
    const key = this.context.layout.keyOf(running);
    return {
      if: [...conditions, { key, index: running.index }],
      then: [...operations, { type: 'remove', key } as const],
    };
  }
}

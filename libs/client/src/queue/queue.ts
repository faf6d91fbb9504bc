import { checkNames, isObject } from '../arguments/check-options.js';
import { warnOnce } from '../arguments/warn-once.js';
import type { Client } from '../client.js';
import { must } from '../error.js';
import type { Operation } from '../keys/transaction.js';
import { checkContent, jsonOf } from '../keys/values.js';
import { Groups } from './groups.js';
import { type Failure, Layout, newJobId, ticketAfter } from './layout.js';
import { type AddOptions, type JobHandler, type WorkOptions, workSettings } from './options.js';
import { work } from './work.js';

const maxIdBytes = 512;
const maxDelayMs = 100 * 365 * 24 * 60 * 60 * 1000;

export interface AddResult {
  readonly id: string;
  /** False if the queue already has a job with this id. */
  readonly added: boolean;
  /** Only if nothing was added: whether the job with this id has failed. It then keeps the id until you retry or remove it. */
  readonly hasFailed?: boolean;
}

export interface FailedJob<T> {
  readonly id: string;
  readonly data: T;
  /** The last error, as text of at most 1000 characters. It is empty if the store had no room for it. */
  readonly error: string;
  readonly attempts: number;
  /** In milliseconds since 1970. */
  readonly failedAt: number;
}

/** A job counts as delayed until a worker takes it, also between its attempts. */
export type JobCounts = Record<'waiting' | 'delayed' | 'running' | 'failed', number>;

/** The queue of jobs with this name. `T` is the type of a job's data, which is stored as JSON. `T` is not checked. */
export function queue<T = unknown>(db: Client, name: string): Queue<T> {
  const isClient = isObject(db) && 'txn' in db;
  must(
    isClient && arguments.length <= 2,
    'Call queue(client, name). Pass options to add and work.',
  );
  must(
    typeof name === 'string' && /^[^/]+$/.test(name),
    'The name of a queue must be text without a slash.',
  );
  return new Queue(db, name);
}

/** A job that was added is finished or ends among the failed jobs, whichever process dies. */
export class Queue<T> {
  readonly #db: Client;
  readonly #layout: Layout;
  readonly #additions: Groups;

  /** @internal */
  constructor(
    db: Client,
    readonly name: string,
  ) {
    this.#db = db;
    this.#layout = new Layout(name);
    this.#additions = new Groups((conditions, operations) =>
      db.txn({ if: conditions, then: [...operations, this.#layout.ring()] }),
    );
  }

  /** Resolves when the job is committed. With an `id`, a repeated call adds no second job until the first has finished. */
  async add(data: T, options: AddOptions = {}): Promise<AddResult> {
    must(arguments.length <= 2, 'Call add(data, options). A job has no name.');
    checkNames('add', options, ['id', 'delayMs']);
    const isNamed = options.id !== undefined;
    const id = isNamed ? idOf(options.id) : newJobId();
    const added = await this.#additions.run({
      job: id,
      if: isNamed ? [{ key: this.#layout.key('jobs', id), exists: false }] : [],
      then: this.#operationsOf(id, data, options),
    });
    if (added) return { id, added };
    const hasFailed = (await this.#db.getEntry(this.#layout.key('failed', id))) !== null;
    if (hasFailed) {
      warnOnce(
        `A job was not added to the queue '${this.name}', because a failed job has its id. Retry or remove the failed jobs.`,
      );
    }
    return { id, added, hasFailed };
  }

  /**
   * Three operations that add one job. Put them into a transaction of this queue's client, or into the `writes` of a job. The job gets a
   * random id: to prevent a second job, give the transaction a condition on your own data. Call this again for each job.
   */
  operationsToAdd(data: T, options: Pick<AddOptions, 'delayMs'> = {}): Operation[] {
    checkNames('operationsToAdd', options, ['delayMs']);
    return [...this.#operationsOf(newJobId(), data, options), this.#layout.ring()];
  }

  /**
   * Runs jobs, through outages of any length. Resolves when the signal has aborted and the jobs have ended or gone back, or when the
   * client closes. Rejects only with an error about the call, such as `unauthorized`.
   */
  async work(handler: JobHandler<T>, options: WorkOptions = {}): Promise<void> {
    must(typeof handler === 'function', 'Pass a function to work. It is called for each job.');
    const settings = workSettings(this.name, options);
    return work({ db: this.#db, layout: this.#layout, handler, settings });
  }

  /** Each number is a read of its own, so a job that moves meanwhile may be counted twice or not at all. */
  async counts(): Promise<JobCounts> {
    const count = (state: keyof JobCounts | 'stalled') => this.#db.count(this.#layout.key(state));
    const [waiting, delayed, stalled, running, failed] = await Promise.all([
      count('waiting'),
      count('delayed'),
      count('stalled'),
      count('running'),
      count('failed'),
    ]);
    return { waiting, delayed: delayed + stalled, running, failed };
  }

  /** The jobs that have used up their attempts, in the order of their ids. They stay until you retry or remove them. */
  async *failed(): AsyncGenerator<FailedJob<T>, void> {
    const prefix = this.#layout.key('failed');
    for await (const entry of this.#db.list(prefix)) {
      const id = entry.key.slice(prefix.length);
      const [failedAt, attempts, error] = entry.json() as Failure;
      const data = await this.#db.getJson<T>(this.#layout.key('jobs', id));
      if (data !== undefined) yield { id, data, error, attempts, failedAt };
    }
  }

  /** Gives a failed job all its attempts again. Returns false if no failed job has this id. */
  async retry(id: string | number): Promise<boolean> {
    const ticket = ticketAfter(0, idOf(id));
    return this.#endFailure(id, [this.#layout.put(ticket), this.#layout.ring()]);
  }

  /** Removes a failed job. Returns false if no failed job has this id. */
  async remove(id: string | number): Promise<boolean> {
    return this.#endFailure(id, [{ type: 'remove', key: this.#layout.key('jobs', idOf(id)) }]);
  }

  async #endFailure(id: string | number, operations: readonly Operation[]): Promise<boolean> {
    const key = this.#layout.key('failed', idOf(id));
    const then = [{ type: 'remove', key } as const, ...operations];
    return (await this.#db.txn({ if: [{ key, exists: true }], then })).succeeded;
  }

  #operationsOf(id: string, data: T, { delayMs = 0 }: AddOptions): Operation[] {
    must(
      typeof delayMs === 'number' && delayMs <= maxDelayMs,
      'delayMs must be a number of milliseconds, up to 100 years.',
    );
    return [
      { type: 'set', key: this.#layout.key('jobs', id), value: jsonOf(data) },
      this.#layout.put(ticketAfter(delayMs, id)),
    ];
  }
}

function idOf(id: unknown): string {
  const isId = (typeof id === 'string' && id !== '') || Number.isSafeInteger(id);
  must(isId, 'The id of a job must be a whole number, or text that is not empty.');
  checkContent('id of a job', String(id), maxIdBytes);
  return String(id);
}

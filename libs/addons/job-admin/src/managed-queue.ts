import { type Client, type Entry, QuorateError } from '@quorate/client';
import { withoutOrder } from '@quorate/client/internals';
import { type JobState, queue, type Queue, type StoredJob } from '@quorate/queue';
import {
  changeJob,
  type JobKeys,
  Layout,
  pendingFolders,
  StoredJobs,
  ticketAfter,
  withinTimeLimit,
} from '@quorate/queue/internals';
import type { QueueAddress } from './keys.js';
import type { Reading } from './search.js';
import { unlessDamaged } from './unless-damaged.js';

/** A page is short, because the data of each job may have 1 MiB. */
const pageLength = 20;
const changesAtOnce = 100;

/** `retry` and `remove` are for failed jobs. `cancel` is for waiting and delayed jobs. `run` makes a delayed job due now. */
export type JobChange = 'retry' | 'remove' | 'cancel' | 'run';

export interface ListedJob extends Omit<StoredJob, 'lock'> {
  /** When a delayed job is due, or when a waiting job was added, in milliseconds since 1970. */
  readonly dueAt?: number;
  /** For a running job, the host and the process of its worker. It is null if the worker has lost its lock. */
  readonly worker?: string | null;
  /** The key of the job's ticket or failure. Pass it to `change`, which then needs no search for the job. */
  readonly cursor: string;
  /** The job has ended between the reads of its state and of its data, so it has no data. */
  readonly hasEnded?: true;
}

/** What an operator does with a queue of `quorate/queue`. */
export class ManagedQueue {
  readonly #db: Client;
  readonly #queue: Queue<unknown>;
  readonly #layout: Layout;
  readonly #stored: StoredJobs<unknown>;

  constructor(db: Client, { prefix, name }: Omit<QueueAddress, 'kind'>) {
    this.#db = prefix ? db.withPrefix(prefix) : db;
    this.#queue = queue(this.#db, name);
    this.#layout = new Layout(name);
    this.#stored = new StoredJobs(this.#db, this.#layout);
  }

  /** A token must be allowed to write this prefix to change the queue's jobs. */
  static rootOf({ prefix, name }: QueueAddress): string {
    return prefix + new Layout(name).root;
  }

  /** A queue exists from its first job on. */
  async exists(): Promise<boolean> {
    return (await this.#db.count(this.#layout.root, withoutOrder({}))) > 0;
  }

  /** @param after `next` of the previous page; empty for the first page */
  async page(
    state: JobState,
    after = '',
    reading: Reading = {},
  ): Promise<{ items: ListedJob[]; next: string | null }> {
    const range = { ...reading, after: after || undefined, limit: pageLength + 1 };
    const statuses: Entry[] = [];
    for await (const status of this.#stored.statuses(state, range)) statuses.push(status);
    const hasMore = statuses.splice(pageLength).length > 0;
    const jobs = statuses.map(async (status) => {
      const id = this.#layout.idIn(status.key);
      const data = await this.#db.getEntry(this.#layout.key('jobs', id), reading);
      return this.#describe(id, data, status, reading);
    });
    return {
      items: await Promise.all(jobs),
      next: hasMore ? (statuses.at(-1)?.key ?? null) : null,
    };
  }

  /** Returns null if the job has finished, or was never added. */
  async find(id: string): Promise<ListedJob | null> {
    const keys = await withinTimeLimit(this.#db, (deadline) => this.#stored.find(id, deadline));
    return keys && this.#describe(id, keys.data, keys.status);
  }

  countFailed(): Promise<number> {
    return this.#db.count(this.#layout.key('failed'), withoutOrder({}));
  }

  /** Returns false if no job with this id is in a state for the change. */
  change(change: JobChange, { id, cursor }: { id: string; cursor?: string }): Promise<boolean> {
    if (change === 'retry' || change === 'remove') return this.#queue[change](id);
    const layout = this.#layout;
    const dueNow = ({ data, status }: JobKeys) => {
      const { attempts } = this.#stored.describeStatus(status);
      return [...layout.putJob(ticketAfter(0, id, attempts), data.text()), layout.notify()];
    };
    const how =
      change === 'run'
        ? { folders: ['delayed', 'stalled'], replacement: dueNow }
        : { folders: pendingFolders, replacement: () => [] };
    return this.#db.keepOpen((db) => changeJob(db, layout, { id, lastKey: cursor, ...how }));
  }

  /** Changes the jobs that had failed before the call. Yields the total so far after each portion, also before it throws an error. */
  async *changeFailed(change: 'retry' | 'remove'): AsyncGenerator<number, void> {
    let changed = 0;
    for await (const ids of this.#failedIds()) {
      const results = await Promise.allSettled(ids.map((id) => this.#queue[change](id)));
      yield (changed += results.filter((one) => one.status === 'fulfilled' && one.value).length);
      const errors = results.flatMap((one): unknown[] =>
        one.status === 'rejected' ? [one.reason] : [],
      );
      if (errors.length > 0) throw errors.find(mayBeApplied) ?? errors[0];
    }
  }

  /** Yields the ids in portions. It leaves out jobs that fail after its start, so it ends even while jobs keep failing. */
  async *#failedIds(): AsyncGenerator<string[], void> {
    const [db, layout] = [this.#db, this.#layout];
    const start = await db.txn({ then: [{ type: 'get', key: layout.notificationKey }] });
    const ids: string[] = [];
    for await (const { key, index } of db.list(
      layout.key('failed'),
      withoutOrder({ keysOnly: true }),
    )) {
      if (index <= start.index && ids.push(layout.idIn(key)) === changesAtOnce) yield ids.splice(0);
    }
    yield ids;
  }

  async #describe(
    id: string,
    data: Entry | null,
    status: Entry | null,
    reading: Reading = {},
  ): Promise<ListedJob> {
    const cursor = status?.key ?? this.#layout.key('failed', id);
    const { lock, ...facts } =
      unlessDamaged(() => this.#stored.describeStatus(status)) ?? this.#stored.describeStatus(null);
    if (data === null) return { id, data: null, ...facts, cursor, hasEnded: true };
    const parsed = unlessDamaged(() => data.json());
    const job = { id, data: parsed === undefined ? data.value : parsed, ...facts, cursor };
    if (job.state === 'waiting') {
      const { timeOrWorker } = this.#layout.ticketIn(cursor);
      return { ...job, dueAt: Math.floor(Number(timeOrWorker) / 1000) };
    }
    if (lock === undefined) return job;
    const holder = await this.#db.holder(lock, reading);
    return { ...job, worker: holder && processIn(holder.value) };
  }
}

/** Describes the process that the value of a worker's lock names. A worker in a browser names none. */
function processIn(value: string): string {
  const named = unlessDamaged(() => JSON.parse(value) as { host?: string; pid: number });
  return named ? `${named.host ?? 'an unknown host'}, process ${named.pid}` : 'an unknown host';
}

function mayBeApplied(error: unknown): boolean {
  return error instanceof QuorateError && error.outcome === 'unknown';
}

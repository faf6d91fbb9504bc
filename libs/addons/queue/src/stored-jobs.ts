import { type Client, type Entry, QuorateError, type ReadOptions } from '@quorate/client';
import { type Deadline, withoutOrder } from '@quorate/client/internals';
import { dueTimeOf, type Failure, firstTicketsOf, type Layout } from './layout.js';
import { searchTicket, ticketFolders } from './ticket-search.js';

/** A list reads the data of this many jobs at the same time. */
const pageSize = 32;

/** A job is delayed until a worker takes it, also between its attempts. */
export type JobState = 'waiting' | 'delayed' | 'running' | 'failed';

export const jobStates: readonly JobState[] = ['waiting', 'delayed', 'running', 'failed'];

export interface StoredJob<T = unknown> {
  readonly id: string;
  readonly data: T;
  readonly state: JobState;
  /** How many attempts have begun. */
  readonly attempts: number;
  /** When a delayed job is due, in milliseconds since 1970. */
  readonly dueAt?: number;
  /** The last error of a job that has failed or waits for its next attempt, if the store had space for it. */
  readonly error?: string;
  /** When a failed job failed, in milliseconds since 1970. */
  readonly failedAt?: number;
  /** For a running job, the name of its worker's lock. The lock's value names the host and the process. */
  readonly lock?: string;
}

export interface JobKeys {
  readonly data: Entry;
  /** The job's ticket or failure; null if someone has deleted that key. Such a job counts as failed. */
  readonly status: Entry | null;
}

/** Reads the jobs of a queue. Workers may change a job's state between any two reads. */
export class StoredJobs<T> {
  constructor(
    private readonly db: Client,
    private readonly layout: Layout,
  ) {}

  /** Returns null if the queue has no job with this id. `lastKey` is the key of the job's ticket when it was last seen. */
  async find(id: string, deadline: Deadline, lastKey?: string): Promise<JobKeys | null> {
    const { db, layout } = this;
    let likelyKeys = lastKey ? [lastKey] : firstTicketsOf(id).map((ticket) => layout.keyOf(ticket));
    for (let misses = 0; deadline.leftMs > 1;) {
      const keys = [layout.key('jobs', id), layout.key('failed', id), ...likelyKeys];
      const [data, ...others] = await Promise.all(
        keys.map((key) => db.getEntry(key, deadline.terms())),
      );
      if (!data) return null;
      const status = others.find((entry) => entry !== null);
      if (status) return { data, status };
      if (misses >= 2 && (await this.#hasOnlyData(id, data, deadline))) {
        return { data, status: null };
      }
      likelyKeys = await searchTicket(db, layout, id, deadline);
      if (likelyKeys.length === 0) misses++;
    }
    const message = `The job '${id}' was not found within the client's timeout. Nothing was changed. Try again.`;
    throw new QuorateError('timeout', message, { retryable: true });
  }

  async counts(options: ReadOptions = {}): Promise<Record<JobState, number>> {
    const count = (state: JobState | 'stalled') =>
      this.db.count(this.layout.key(state), withoutOrder(options));
    const [waiting, delayed, stalled, running, failed] = await Promise.all([
      count('waiting'),
      count('delayed'),
      count('stalled'),
      count('running'),
      count('failed'),
    ]);
    return { waiting, delayed: delayed + stalled, running, failed };
  }

  async *list(state: JobState, limit: number): AsyncGenerator<StoredJob<T>, void> {
    const page: Entry[] = [];
    for await (const status of this.statuses(state, { limit })) {
      if (page.push(status) === pageSize) yield* await this.#withData(page.splice(0));
    }
    yield* await this.#withData(page);
  }

  /** Yields the tickets or failures of the jobs in a state. With `after`, it continues behind that key. */
  async *statuses(
    state: JobState,
    options: ReadOptions & { readonly limit: number; readonly after?: string | undefined },
  ): AsyncGenerator<Entry, void> {
    const { db, layout } = this;
    let { after, limit } = options;
    for (const folder of state === 'delayed' ? (['stalled', state] as const) : [state]) {
      if (after !== undefined && layout.folderOf(after) !== folder) continue;
      for await (const status of db.list(
        layout.key(folder),
        withoutOrder({ ...options, after, limit }),
      )) {
        limit--;
        yield status;
      }
      after = undefined;
    }
  }

  describe({ data, status }: JobKeys): StoredJob<T> {
    return {
      id: this.layout.idIn(data.key),
      data: data.json() as T,
      ...this.describeStatus(status),
    };
  }

  describeStatus(status: Entry | null): Omit<StoredJob, 'id' | 'data'> {
    const { layout } = this;
    if (status === null) return { state: 'failed', attempts: 0 };
    if (layout.folderOf(status.key) === 'failed') {
      const [failedAt, attempts, error] = status.json() as Failure;
      return { state: 'failed', attempts, error, failedAt };
    }
    const ticket = layout.ticketIn(status.key);
    const state = ticket.state === 'stalled' ? 'delayed' : ticket.state;
    return {
      state,
      attempts: ticket.attempts,
      ...(state === 'delayed' && { dueAt: Math.floor(dueTimeOf(ticket)) }),
      ...(state === 'running' && { lock: layout.key('workers', ticket.timeOrWorker) }),
      ...(status.value !== '' && { error: status.value }),
    };
  }

  async #withData(page: readonly Entry[]): Promise<StoredJob<T>[]> {
    const { db, layout } = this;
    const jobs = page.map(async (status) => {
      const data = await db.getEntry(layout.key('jobs', layout.idIn(status.key)));
      return data === null ? [] : [this.describe({ data, status })];
    });
    return (await Promise.all(jobs)).flat();
  }

  /** Proves that a job has no ticket. A list can miss a ticket that moves, but the first event of a watch shows all keys at one moment. */
  async #hasOnlyData(id: string, data: Entry, deadline: Deadline): Promise<boolean> {
    const { db, layout } = this;
    const prefix = ticketFolders.map((folder) => layout.key(folder));
    const watched = { prefix, key: [data.key, layout.key('failed', id)] };
    const signal = AbortSignal.timeout(deadline.terms().timeoutMs);
    for await (const event of db.watch(watched, { signal })) {
      if (event.type !== 'reset') continue;
      const own = event.items.filter(({ key }) => layout.idIn(key) === id);
      return own.length === 1 && own[0]?.index === data.index;
    }
    return false;
  }
}

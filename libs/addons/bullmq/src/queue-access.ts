import type { CallOptions, Client, Entry, ListedKey, ListOptions } from '@quorate/client';
import { withoutOrder } from '@quorate/client/internals';
import type { JobRecord } from './job-record.js';
import type { Layout } from './layout.js';
import { ReadLimit } from './queries/read-limit.js';
import { QueueDraft } from './rules/queue-draft.js';
import type { Purpose } from './steps/committer.js';
import type { TransactionQueue } from './steps/transaction-queue.js';
import { callWithRetries, type RetryPolicy } from './steps/retry-policy.js';
import type { Store } from './steps/store.js';

export type Step<T> = (queue: QueueDraft, conflicts: number) => T;
type Range = Pick<ListOptions, 'after' | 'limit' | 'reverse'>;

const pageLength = 1000;

/** Reads and changes one queue, with the retry policy of one caller. */
export class QueueAccess {
  readonly #reads = new ReadLimit();

  constructor(
    readonly store: Store,
    readonly keys: Layout,
    private readonly transactions: TransactionQueue,
    readonly retryPolicy: RetryPolicy,
  ) {}

  with(retryPolicy: RetryPolicy): QueueAccess {
    return new QueueAccess(this.store, this.keys, this.transactions, retryPolicy);
  }

  run<T>(step: Step<T>, purpose: Purpose = 'other'): Promise<T> {
    const result = this.transactions.run(
      (draft, conflicts) => step(new QueueDraft(draft, this.keys), conflicts),
      purpose,
      this.retryPolicy,
    );
    return this.retryPolicy.limit?.(result) ?? result;
  }

  /** Repeats the call during an outage, so the call must be harmless if it happens twice. */
  call<T>(call: (db: Client, options: CallOptions) => Promise<T>): Promise<T> {
    const result = callWithRetries(this.store.db, this.retryPolicy, call);
    return this.retryPolicy.limit?.(result) ?? result;
  }

  /** Reads a JSON value. Returns undefined if the key does not exist. */
  read<T>(key: string): Promise<T | undefined> {
    return this.#reads.run(() => this.call((db, options) => db.getJson<T>(key, options)));
  }

  /** Reads several JSON values in one transaction, so that they are consistent. */
  async readTogether(keys: readonly string[]): Promise<{ index: number; values: unknown[] }> {
    const then = keys.map((key) => ({ type: 'get', key }) as const);
    const { index, results } = await this.call((db, options) => db.txn({ then }, options));
    return { index, values: results.map(({ found }) => found?.json()) };
  }

  job(id: string, keys = this.keys): Promise<JobRecord | undefined> {
    return this.read(keys.key('jobs', id));
  }

  count(prefix: string, range?: Omit<Range, 'limit'>): Promise<number> {
    return this.call((db, options) => db.count(prefix, withoutOrder({ ...range, ...options })));
  }

  entries(prefix: string, range?: Range): Promise<Entry[]> {
    return this.call((db, options) =>
      arrayOf(db.list(prefix, withoutOrder({ ...range, ...options }))),
    );
  }

  list(prefix: string, range?: Range): Promise<string[]> {
    return this.call((db, options) => listKeys(db, prefix, { ...range, ...options }));
  }

  listWithIndexes(prefix: string, range?: Range): Promise<ListedKey[]> {
    return this.call((db, options) =>
      arrayOf(db.list(prefix, withoutOrder({ ...range, ...options, keysOnly: true }))),
    );
  }

  async *pages(prefix: string, limit = pageLength, after?: string): AsyncGenerator<string[], void> {
    let page: string[] = [];
    do {
      page = await this.list(prefix, { after: page.at(-1) ?? after, limit });
      yield page;
    } while (page.length === limit);
  }

  /** Removes all keys with a prefix. It avoids `removePrefix`, which writes a line to the audit log for each call. */
  async removeAll(prefix: string): Promise<void> {
    for await (const page of this.pages(prefix)) {
      await Promise.all(page.map((key) => this.run(({ draft }) => draft.remove(key))));
    }
  }
}

export async function listKeys(db: Client, prefix: string, options: ListOptions) {
  return (await arrayOf(db.list(prefix, withoutOrder({ ...options, keysOnly: true })))).map(
    ({ key }) => key,
  );
}

async function arrayOf<T>(items: AsyncIterable<T>): Promise<T[]> {
  const all: T[] = [];
  for await (const item of items) all.push(item);
  return all;
}

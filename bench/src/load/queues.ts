import { createBackend } from '@quorate/bullmq';
import { connect } from '@quorate/client';
import { queue } from '@quorate/queue';
import { createPostgresBackend, Queue, setDefaultBackendFactory, Worker } from 'bullmq';
import type { Store } from '../clusters/stores.js';
import { entriesOf } from '../other-version.js';
import { openRedis } from './redis-client.js';

export interface QueueSetup extends Store {
  readonly library: 'quorate/queue' | 'BullMQ';
  readonly name: string;
  /** The number of jobs that a producer adds, or a worker runs, at the same time. */
  readonly concurrency: number;
  readonly bytes: number;
  /** The number of finished jobs that BullMQ keeps. Default: none. */
  readonly keptJobs?: number;
}

export interface JobQueue {
  add(): Promise<unknown>;
  work(handler: () => unknown): unknown;
  close(): Promise<unknown>;
}

/** Both libraries have their default options, except that BullMQ also removes finished jobs. */
export async function openQueue(setup: QueueSetup): Promise<JobQueue> {
  const { library, url, checkout, name, concurrency, bytes } = setup;
  if (library === 'BullMQ') return openBullmq(setup);
  const data = { text: 'x'.repeat(bytes) };
  const quorate = await entriesOf(checkout, ['client', 'queue'], { connect, queue });
  const db = quorate.connect(url);
  const jobs = quorate.queue(db, name);
  return {
    add: () => jobs.add(data),
    work: (handler) => void jobs.work(handler, { concurrency }),
    close: () => db.close(),
  };
}

/**
 * Makes the store BullMQ's default. Returns the connection option, and what the caller must close.
 */
async function connectBullmq(store: Store): Promise<{ connection: object; close?(): unknown }> {
  const { url, checkout } = store;
  if (url.startsWith('postgres')) {
    setDefaultBackendFactory(createPostgresBackend);
    return { connection: { connectionString: url, migrate: true } };
  }
  if (url.startsWith('redis')) {
    setDefaultBackendFactory(undefined);
    const redis = openRedis(store);
    return { connection: redis, close: () => redis.quit() };
  }
  const quorate = await entriesOf(checkout, ['client', 'bullmq'], { connect, createBackend });
  const db = quorate.connect(url);
  setDefaultBackendFactory(quorate.createBackend(db));
  return { connection: {}, close: () => db.close() };
}

export async function openBullmq(setup: QueueSetup) {
  const { name, concurrency, bytes, keptJobs } = setup;
  const store = await connectBullmq(setup);
  const { connection } = store;
  const data = { text: 'x'.repeat(bytes) };
  const opts = { removeOnComplete: keptJobs === undefined || { count: keptJobs } };
  const jobs = new Queue(name, { connection });
  await jobs.waitUntilReady();
  let worker: Worker | undefined;
  return {
    jobs,
    connection,
    add: () => jobs.add('job', data, opts),
    /** Adds jobs until this many wait. */
    async fill(count: number) {
      for (let left = count - (await jobs.getWaitingCount()); left > 0; left -= 1000) {
        const length = Math.min(left, 1000);
        await jobs.addBulk(Array.from({ length }, () => ({ name: 'job', data, opts })));
      }
    },
    work(handler: () => unknown) {
      worker = new Worker(name, () => Promise.resolve(handler()), { connection, concurrency });
      return worker;
    },
    async close() {
      await Promise.all([jobs.close(), worker?.close()]);
      await store.close?.();
    },
  };
}

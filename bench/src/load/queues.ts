import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { connect } from '@quorate/client';
import { queue } from '@quorate/jobs/queue';
import { Queue, Worker } from 'bullmq';

export interface QueueSetup {
  readonly system: 'Quorate' | 'the other version' | 'BullMQ';
  readonly url: string;
  /** The built checkout of the other version. */
  readonly checkout?: string;
  readonly name: string;
  /** The number of jobs that a producer adds, or a worker runs, at the same time. */
  readonly concurrency: number;
  readonly bytes: number;
}

export interface JobQueue {
  add(): Promise<unknown>;
  work(handler: () => unknown): void;
  close(): Promise<unknown>;
}

const own = { connect, queue };

async function packageIn(checkout: string): Promise<typeof own> {
  const load = (file: string) =>
    import(pathToFileURL(join(checkout, 'built', file)).href) as Promise<typeof own>;
  return { ...(await load('client.js')), ...(await load('queue.js')) };
}

/** Both systems have their default options, except that BullMQ also removes finished jobs. */
export async function openQueue(setup: QueueSetup): Promise<JobQueue> {
  const { system, url, checkout, name, concurrency, bytes } = setup;
  const data = { text: 'x'.repeat(bytes) };
  if (system !== 'BullMQ') {
    const quorate = checkout === undefined ? own : await packageIn(checkout);
    const db = quorate.connect(url);
    const jobs = quorate.queue(db, name);
    return {
      add: () => jobs.add(data),
      work: (handler) => void jobs.work(handler, { concurrency }),
      close: () => db.close(),
    };
  }
  const connection = { url };
  const jobs = new Queue(name, { connection });
  let worker: Worker | undefined;
  return {
    add: () => jobs.add('job', data, { removeOnComplete: true }),
    work(handler) {
      worker = new Worker(name, () => Promise.resolve(handler()), { connection, concurrency });
    },
    close: () => Promise.all([jobs.close(), worker?.close()]),
  };
}

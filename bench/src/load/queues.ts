import { connect } from '@quorate/client';
import { queue } from '@quorate/client/queue';
import { Queue, Worker } from 'bullmq';
import { value } from './load.js';

/** The number of jobs that a producer adds, or a worker runs, at the same time. */
export const concurrency = 64;

export type QueueAddress = [system: 'Quorate' | 'BullMQ', address: string, name: string];

export interface JobQueue {
  add(): Promise<unknown>;
  work(handler: () => unknown): void;
  close(): Promise<unknown>;
}

const data = { text: value };

/** Both systems have their default options, except that BullMQ also removes finished jobs. */
export function openQueue([system, address, name]: QueueAddress): JobQueue {
  if (system === 'Quorate') {
    const db = connect(address);
    const jobs = queue(db, name);
    return {
      add: () => jobs.add(data),
      work: (handler) => void jobs.work(handler, { concurrency }),
      close: () => db.close(),
    };
  }
  const connection = { url: address };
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

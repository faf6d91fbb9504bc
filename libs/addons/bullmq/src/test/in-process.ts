import { type Client, QuorateError, type Transaction } from '@quorate/client';
import { eventually } from '@quorate/test-kit';
import { all } from '@quorate/test-kit/promises';
import {
  FlowProducer,
  type Processor,
  Queue,
  QueueEvents,
  Worker,
  type WorkerOptions,
} from 'bullmq';
import { expect, onTestFinished, vi } from 'vitest';
import { createBackend } from '../index.js';

const options = { connection: {} };

/** BullMQ's classes for one queue, on a client and a cache of their own, as another process would have them. */
export function newProcess(root: Client, name = 'q', backendFor = createBackend) {
  const db = root.withPrefix('app/');
  const backend = backendFor(db);
  const errors: Error[] = [];
  const queue = new Queue(name, options, backend);
  const flows = new FlowProducer(options, backend);
  // A test may leave a call open for ever, and `close` would wait for it.
  onTestFinished(async () => {
    await Promise.all([queue, flows].map((one) => one.getBackend().disconnect()));
  });
  return {
    db,
    queue,
    errors,
    flows,
    backend,
    work: (processor: Processor | null, more?: Partial<WorkerOptions>) => {
      const worker = new Worker(name, processor, { ...options, ...more }, backend);
      worker.on('error', (error) => errors.push(error));
      onTestFinished(() => worker.close(true));
      return worker;
    },
    /** The ids of the completed jobs, each with the id of its event. */
    completions: async (lastEventId = '$') => {
      const events = new QueueEvents(name, { ...options, lastEventId }, backend);
      const seen: [job: string, event: string][] = [];
      events.on('completed', ({ jobId }, id) => seen.push([jobId, id]));
      onTestFinished(() => events.close());
      await events.waitUntilReady();
      return seen;
    },
    hasCounts: (counts: Record<string, number>) =>
      eventually(async () => expect(await queue.getJobCounts()).toMatchObject(counts)),
    keys: async (prefix: string) =>
      (await all(db.list(`bullmq/v1/${prefix}`))).map(({ key }) => key),
  };
}

export function jobs(count: number, opts = {}) {
  return Array.from({ length: count }, (_, data) => ({ name: 'job', queueName: 'q', data, opts }));
}

export const noAnswer = new QuorateError('timeout', 'No answer.', { outcome: 'unknown' });

/** Passes each transaction of a client to `handle`, with the function that really sends it. */
export function intercept(
  db: Client,
  handle: (send: () => ReturnType<Client['txn']>, sent: Transaction) => ReturnType<Client['txn']>,
) {
  const txn = db.txn.bind(db);
  return vi
    .spyOn(db, 'txn')
    .mockImplementation((sent, terms) => handle(() => txn(sent, terms), sent));
}

export function writes({ then = [] }: Transaction, type: 'set' | 'remove', part: string): boolean {
  return then.some((operation) => operation.type === type && operation.key.includes(part));
}

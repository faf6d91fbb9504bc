import {
  type BackendFactory,
  FlowProducer,
  type Job,
  type JobJson,
  Queue,
  QueueEvents,
  QueueEventsProducer,
  type RedisQueueBackend,
  Worker,
  type WorkerOptions,
} from 'bullmq';
import type { Store } from './stores.js';

export const token = 'token';
export type QueueEvent = Partial<Record<string, string>>;

class DrivenWorker extends Worker {
  /** Handles a job that was claimed together with the end of the previous job, as a running worker would. */
  async accept(next: unknown): Promise<Job | undefined> {
    const [json, id] = Array.isArray(next) ? (next as [JobJson?, string?]) : [];
    return this.nextJobFromJobData(json, id, token);
  }
}

/** BullMQ's objects for one queue. They run nothing in the background, so the test makes each call. */
export class DrivenQueue {
  readonly queue: Queue;
  readonly worker: DrivenWorker;
  readonly flows: FlowProducer;
  readonly publisher: QueueEventsProducer;
  readonly #events: QueueEvents;
  #lastEventId = '0-0';

  constructor(
    readonly store: Store,
    name: string,
    worker: Partial<WorkerOptions>,
  ) {
    // The default types of BullMQ's classes name this backend.
    const backend = store.backend as BackendFactory<RedisQueueBackend>;
    const options = { connection: store.connection, autorun: false };
    this.queue = new Queue(name, options, backend);
    this.worker = new DrivenWorker(name, null, { ...worker, ...options }, backend);
    this.flows = new FlowProducer(options, backend);
    this.publisher = new QueueEventsProducer(name, options, backend);
    this.#events = new QueueEvents(name, options, backend);
  }

  async ready(): Promise<void> {
    await Promise.all(this.#parts().map((part) => part.waitUntilReady()));
    await this.queue.getVersion();
  }

  /** Returns the events since the last call. It publishes a marker event, and reads up to that marker. */
  async newEvents(): Promise<QueueEvent[]> {
    await this.publisher.publishEvent({ eventName: 'end' }, 10_000);
    const events: QueueEvent[] = [];
    while (events.at(-1)?.event !== 'end') {
      const streams = await this.#events.getBackend().readEvents(this.#lastEventId, 60_000);
      if (!streams?.[0]) throw new Error('A published event did not arrive.');
      for (const [id, fields] of streams[0][1]) {
        this.#lastEventId = id;
        const pairs = fields.flatMap((name, at) =>
          at % 2 ? [] : [[name, fields[at + 1]] as const],
        );
        events.push(Object.fromEntries(pairs));
      }
    }
    return events.slice(0, -1);
  }

  /** After `obliterate`, Redis may use the id of an event again. */
  rewindEvents(): void {
    this.#lastEventId = '0-0';
  }

  async close(): Promise<void> {
    await Promise.all(this.#parts().map((part) => part.close()));
  }

  #parts() {
    return [this.queue, this.worker, this.flows, this.publisher, this.#events];
  }
}

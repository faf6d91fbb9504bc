import { EventEmitter, setMaxListeners } from 'node:events';
import { QuorateError } from '@quorate/client';
import { hasCode, pause, waitAtMost } from '@quorate/client/internals';
import { QueueKeys, type StreamReadRaw, type WorkerOptions } from 'bullmq';
import { EventReader } from '../live/event-reader.js';
import { ClientListEntry } from '../live/client-list-entry.js';
import type { OpenQueue, OpenQueues } from '../open-queues.js';
import type { QueueAccess, Step } from '../queue-access.js';
import type { Purpose } from '../steps/committer.js';

const reportMs = 10_000;
/** How long `close` waits for work in the background. */
const tidyMs = 1000;

/** A `sibling` serves a flow's jobs in another queue. BullMQ never closes it. */
export type Role = 'worker' | 'events' | 'other' | 'sibling';

/** The names and the life of a backend. It shares the application's client, which it never closes. */
export class Connection extends EventEmitter {
  readonly qualifiedName: string;
  readonly keys: Record<string, string>;
  closing: Promise<void> | undefined;
  protected readonly queue: OpenQueue;
  protected readonly prefix: string;
  protected readonly ended = new AbortController();
  /** After the end it has a time limit, and still serves the jobs that the application holds. */
  protected access: QueueAccess;
  readonly #events: EventReader;
  #presence: ClientListEntry | undefined;
  #ready: Promise<unknown> | undefined;
  #reportedAt = -Infinity;

  constructor(
    protected readonly queues: OpenQueues,
    private readonly name: string,
    protected readonly options: Partial<WorkerOptions>,
    protected readonly role: Role,
  ) {
    super();
    this.prefix = options.prefix ?? 'bull';
    this.qualifiedName = `${this.prefix}:${name}`;
    this.keys = new QueueKeys(this.prefix).getKeys(name);
    this.queue = queues.open(this.qualifiedName);
    const { signal } = this.ended;
    // Each running job may wait on this signal.
    setMaxListeners(0, signal);
    const patient = {
      timeoutMs: Infinity,
      signal,
      onRetry: (error: unknown) => this.report(error),
    };
    const waits = role === 'worker' || role === 'events';
    this.access = waits ? this.queue.forWorkers.with(patient) : this.queue.forOthers;
    this.#events = new EventReader(this.access, (error) => this.report(error));
    if (role === 'events') this.queue.eventReaders.add(this.#events);
    if (role !== 'sibling') queues.eviction.useUntil(signal);
    if (role === 'worker') {
      const clientName = this.clientName(options.name ? `:w:${options.name}` : '');
      this.#presence = new ClientListEntry(this.access, role, clientName, signal);
      this.#ready = this.#presence.listed;
    }
  }

  toKey(type: string): string {
    return `${this.qualifiedName}:${type}`;
  }

  /** A prefix and an id may have colons, but the name of a queue has none. */
  parseNodeKey(key: string): { prefix: string; queueName: string; id: string } {
    const prefix = key.startsWith(`${this.prefix}:`)
      ? this.prefix
      : key.replace(/(:[^:]*){2}$/, '');
    const [queueName = '', ...id] = key.slice(prefix.length + 1).split(':');
    return { prefix, queueName, id: id.join(':') };
  }

  clientName(suffix = ''): string {
    return `${this.prefix}:${Buffer.from(this.name).toString('base64')}${suffix}`;
  }

  async waitUntilReady(): Promise<void> {
    await this.#ready;
  }

  /** QueueEvents calls this when it starts. `readEvents` reports a failure, because BullMQ repeats only that call. */
  async setName(name: string): Promise<void> {
    const started = this.#events.start().catch(() => null);
    this.#presence ??= new ClientListEntry(this.access, 'events', name, this.ended.signal);
    this.#ready = Promise.all([started, this.#presence.listed]);
    await started;
  }

  /** The watch notices a dead connection itself, so the call needs no time limit. */
  async readEvents(after: string): Promise<StreamReadRaw> {
    try {
      return [[this.toKey('events'), await this.#events.read(after)]];
    } catch (error) {
      await this.pauseAfterError(error, this.ended.signal);
      return null;
    }
  }

  close(force = false): Promise<void> {
    return (this.closing ??= this.#close(force));
  }

  disconnect(): Promise<void> {
    if (!this.ended.signal.aborted) {
      // By this message, BullMQ knows that the error is no failure of a job.
      this.ended.abort(new QuorateError('closed', 'Connection is closed.', { outcome: 'unknown' }));
      this.access = this.queue.forOthers;
      this.queue.eventReaders.delete(this.#events);
      this.emit('close');
    }
    return Promise.resolve();
  }

  protected async run<T>(step: Step<T>, purpose?: Purpose, access = this.access): Promise<T> {
    const result = await this.queues.eviction.withRoom(() => access.run(step, purpose));
    this.queue.cleanup.afterEvents();
    return result;
  }

  /** For an error after which the backend keeps trying. */
  protected report(error: unknown): void {
    if (this.ended.signal.aborted || performance.now() - this.#reportedAt < reportMs) return;
    this.#reportedAt = performance.now();
    if (this.listenerCount('error') > 0) this.emit('error', error);
  }

  /** BullMQ repeats its waiting calls at once. A closed client never works again, so that wait keeps no process alive. */
  protected async pauseAfterError(error: unknown, signal: AbortSignal): Promise<void> {
    if (signal.aborted) return pause(1, { realTime: true });
    this.report(error);
    await pause(1000, { signal, unref: hasCode(error, 'closed'), realTime: true });
  }

  async #close(force: boolean): Promise<void> {
    await this.disconnect();
    if (force) return;
    const tidy = Promise.all([
      this.#presence?.ended,
      this.queue.cleanup.done,
      this.queues.trashRemoval.done,
    ]);
    await waitAtMost(tidyMs, tidy, { unref: true, realTime: true });
  }
}

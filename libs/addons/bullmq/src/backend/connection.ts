import { setMaxListeners } from 'node:events';
import { QuorateError } from '@quorate/client';
import { hasCode, pause, waitAtMost } from '@quorate/client/internals';
import { ClientListEntry } from '../live/client-list-entry.js';
import { EventReader } from '../live/event-reader.js';
import type { OpenQueue, OpenQueues } from '../open-queues.js';
import type { QueueAccess, Step } from '../queue-access.js';
import type { Purpose } from '../steps/committer.js';
import { isStoreFull } from '../steps/retry-policy.js';
import { EarlyRemoval, type RemovalOptions } from '../tasks/early-removal.js';
import { Readiness } from './readiness.js';
import type { Role } from './role.js';
import { RunningJobs } from './running-jobs.js';
import { Shutdown } from './shutdown.js';

const minMsBetweenReports = 10_000;
/** How long `close` waits for background tasks. */
const maxCleanupMs = 1000;

/** Runs the calls of one backend, from its creation until it is closed. It shares the application's client, and never closes that client. */
export class Connection {
  readonly queue: OpenQueue;
  /** `end` replaces this by an access with a time limit, because the application may still call methods of its jobs. */
  access: QueueAccess;
  /** Whether the worker is being closed or paused. BullMQ then waits for its running jobs, so they must not wait for room. */
  isStopping = false;
  /** By job id, the error with which a stopping worker gave up waiting for space or for the store. It must cost no attempt. */
  readonly interruptedJobs = new Map<string, QuorateError>();
  readonly shutdown: Shutdown | undefined;
  readonly runningJobs = new RunningJobs();
  readonly endingJobs = new Set<string>();
  readonly #ended = new AbortController();
  readonly #events: EventReader;
  readonly #readiness: Readiness | undefined;
  /** Resolves when a Worker or QueueEvents has made its first attempt to register. */
  #registered: Promise<unknown> | undefined;
  #listEntry: ClientListEntry | undefined;
  #earlyRemoval: EarlyRemoval | undefined;
  #reportedAt = -Infinity;

  /** @param name the queue's name, with BullMQ's prefix */
  constructor(
    readonly queues: OpenQueues,
    name: string,
    readonly role: Role,
    private readonly onError: (error: unknown) => void,
  ) {
    this.queue = queues.open(name);
    const { signal } = this;
    // Each running job may wait on this signal.
    setMaxListeners(0, signal);
    const report = (error: unknown) => this.report(error);
    if (role === 'worker') {
      // A read does not reveal which job has made it.
      this.shutdown = new Shutdown(this.queue.forWorkers.store.db, signal, (error) => {
        for (const { id } of this.runningJobs.all) this.interruptedJobs.set(id, error);
        for (const id of this.endingJobs) this.interruptedJobs.set(id, error);
      });
    }
    const limit = this.shutdown?.limit;
    this.access =
      role === 'worker' || role === 'events'
        ? this.queue.forWorkers.with({ timeoutMs: Infinity, signal, onRetry: report, limit })
        : this.queue.forOthers;
    this.#events = new EventReader(this.access, onError);
    if (role === 'events') this.queue.eventReaders.add(this.#events);
    if (role !== 'sibling') queues.eviction.useUntil(signal);
    // `FlowProducer.add` calls `waitUntilReady`, but must fail within the client's time limit.
    if (role !== 'sibling' && role !== 'flows') {
      this.#readiness = new Readiness(this.access, signal, role === 'events' ? 0 : 1);
    }
  }

  /** Aborts when the backend is closed or disconnected. */
  get signal(): AbortSignal {
    return this.#ended.signal;
  }

  /** Never rejects, so that a program can start during an outage. */
  async waitUntilReady(): Promise<void> {
    await this.#readiness?.wait();
    await this.#registered;
  }

  registerWorker(clientName: string, options: RemovalOptions): void {
    // The time limit lets a worker close if an outage begins during a removal.
    const access = this.access.with({ ...this.queue.forOthers.retryPolicy, signal: this.signal });
    this.#earlyRemoval = new EarlyRemoval(access, options, this.queues);
    this.#registered = this.#list('worker', clientName);
  }

  /** Never rejects. `readEvents` reports a failure instead, because BullMQ repeats only that call. */
  async startEvents(clientName: string): Promise<void> {
    const started = this.#events.start().catch(() => null);
    this.#registered = Promise.all([started, this.#list('events', clientName)]);
    await started;
  }

  /** Returns null after an error. The call needs no time limit, because the watch notices a dead connection itself. */
  async readEvents(after: string) {
    try {
      return await this.#events.read(after);
    } catch (error) {
      await this.pauseAfterError(error, this.signal);
      return null;
    }
  }

  /** Runs a step that changes the queue. */
  async run<T>(step: Step<T>, purpose?: Purpose, access = this.access): Promise<T> {
    const attempt = () => this.queues.eviction.withRoom(() => access.run(step, purpose));
    const earlyRemoval = purpose === 'work' ? this.#earlyRemoval : undefined;
    const result = await (earlyRemoval ? earlyRemoval.withRoom(attempt) : attempt());
    this.queue.cleanup.afterEvents();
    return result;
  }

  /**
   * Runs a step of a running job. If even the reserve is too small, a worker waits for room, because an error would fail the job.
   * @param id the job that must go back to the queue if the worker stops meanwhile
   */
  async runForJob<T>(id: string | undefined, step: Step<T>, onNoRoom?: () => void): Promise<T> {
    const { access } = this;
    for (;;) {
      try {
        return await this.run(step, 'work', access);
      } catch (cause) {
        if (!isStoreFull(cause) || access.retryPolicy.timeoutMs !== Infinity) throw cause;
        const message = `A job of '${access.keys.name}' is waiting for space. ${cause.message} Remove finished jobs with clean.`;
        onNoRoom?.();
        const error = new QuorateError(cause.code, message, { prefix: cause.prefix, cause });
        await this.pauseAfterError(error, this.signal);
        if (!this.isStopping || this.signal.aborted) continue;
        if (id !== undefined) this.interruptedJobs.set(id, interruption(cause));
        throw interruption(cause);
      }
    }
  }

  /** Tells the application of an error after which the backend keeps trying. Errors that follow soon after are dropped. */
  report(error: unknown): void {
    if (this.signal.aborted || performance.now() - this.#reportedAt < minMsBetweenReports) return;
    this.#reportedAt = performance.now();
    this.onError(error);
  }

  /** Without a pause, BullMQ would repeat the failed call in a busy loop. If the client is closed, the pause lets the process exit. */
  async pauseAfterError(error: unknown, signal: AbortSignal): Promise<void> {
    if (signal.aborted) return pause(1, { realTime: true });
    this.report(error);
    await pause(1000, { signal, unref: hasCode(error, 'closed'), realTime: true });
  }

  end(): void {
    this.#ended.abort(connectionClosed());
    this.access = this.queue.forOthers;
    this.queue.eventReaders.delete(this.#events);
  }

  async waitForCleanup(): Promise<void> {
    const tasks = [this.#listEntry?.ended, this.queue.cleanup.done, this.queues.trashRemoval.done];
    await waitAtMost(maxCleanupMs, Promise.all(tasks.filter((task) => task !== undefined)), {
      unref: true,
      realTime: true,
    });
  }

  async #list(kind: 'worker' | 'events', clientName: string): Promise<void> {
    await this.#readiness?.answered;
    if (this.signal.aborted) return;
    this.#listEntry ??= new ClientListEntry(this.access, kind, clientName, this.signal);
    await this.#listEntry.listed;
  }
}

/** BullMQ recognises this exact message, and does not count the error as a failure of a job. */
export function connectionClosed(): QuorateError {
  return new QuorateError('closed', 'Connection is closed.', { outcome: 'unknown' });
}

function interruption(cause: QuorateError): QuorateError {
  const message =
    'The worker is stopping, and there is no space to store its job. The job will run again.';
  return new QuorateError('quota-exceeded', message, { prefix: cause.prefix, cause });
}

import { warnOnce } from '@quorate/client/internals';
import type { FinishedStatus } from 'bullmq';
import type { QueueAccess } from '../queue-access.js';
import type { Meta } from '../rules/queue-draft.js';
import { weightKeyOf } from '../steps/streams.js';
import { BackgroundTask } from './background-task.js';
import { isForEver, type Keep, removalOptions, Retention } from './retention.js';
import { trimEvents } from './trim-events.js';

const defaultMaxEvents = 10_000;
/** Jobs that are kept for ever get a warning when they take about this part of the quota. */
const warnedShare = 0.1;
/** The approximate size of a finished job without its data and result. */
const bytesOfJob = 450;
const bytesBetweenChecks = 32 * 1024;

/** Removes old events and finished jobs, as the queue's options ask. Warns if jobs that are kept for ever take much room. */
export class QueueCleanup {
  readonly #retention: Record<FinishedStatus, Retention>;
  readonly #trimming = new BackgroundTask(() => this.#trimEvents());
  /** Events are trimmed when they exceed their limit by this factor. It is random, so that processes seldom trim at the same time. */
  readonly #eventTolerance = 1.1 + Math.random() / 5;
  #maxEvents: number | undefined;
  readonly #kept = {
    completed: { jobs: 0, bytes: 0, checksAt: 0 },
    failed: { jobs: 0, bytes: 0, checksAt: 0 },
  };

  constructor(private readonly access: QueueAccess) {
    this.#retention = {
      completed: new Retention(access, 'completed'),
      failed: new Retention(access, 'failed'),
    };
  }

  /** Resolves when the running removals have ended. It never rejects. */
  get done(): Promise<unknown> {
    const { completed, failed } = this.#retention;
    return Promise.all([this.#trimming.done, completed.task.done, failed.task.done]);
  }

  /** Call this after a step that may have written events. If given, `maxEvents` replaces the queue's own limit. */
  afterEvents(maxEvents?: number): void {
    this.#maxEvents = maxEvents;
    if (this.#hasTooManyEvents()) void this.#trimming.request();
  }

  /**
   * Call this after a job has finished. Never rejects.
   * @param bytes returns the size of the job's data, result and errors
   */
  async afterJob(state: FinishedStatus, keep: Keep, bytes: () => number): Promise<void> {
    if (!isForEver(keep)) return this.#retention[state].apply(keep);
    const kept = this.#kept[state];
    kept.jobs++;
    kept.bytes += bytesOfJob + bytes();
    if (kept.bytes < kept.checksAt) return;
    kept.checksAt = kept.bytes * 1.2 + bytesBetweenChecks;
    this.#warnIfLarge(state, kept.bytes / kept.jobs).catch(() => null);
  }

  async #warnIfLarge(state: FinishedStatus, bytesOfEach: number): Promise<void> {
    const { keys, store } = this.access;
    const bytes = Number(store.cache.get(keys.key('counts', state))?.value ?? 0) * bytesOfEach;
    if (bytes < bytesBetweenChecks) return;
    const { quota } = await store.db.status();
    if (bytes < (quota?.limitBytes ?? Infinity) * warnedShare) return;
    warnOnce(
      `The BullMQ queue '${keys.name}' keeps its ${state} jobs forever, and they already take a tenth of the store's quota or more. A full store rejects new jobs and all other new keys. Set ${removalOptions[state]}, for example to { count: 1000 }.`,
    );
  }

  #eventLimit(): number {
    const { keys, store } = this.access;
    const meta = JSON.parse(store.cache.get(keys.meta)?.value ?? '{}') as Meta;
    return this.#maxEvents ?? Number(meta['opts.maxLenEvents'] ?? defaultMaxEvents);
  }

  #hasTooManyEvents(): boolean {
    const { keys, store } = this.access;
    const weight = Number(store.cache.get(weightKeyOf(keys.events))?.value ?? 0);
    return weight > this.#eventLimit() * this.#eventTolerance + 100;
  }

  async #trimEvents(): Promise<void> {
    await this.access.store.cache.load([this.access.keys.meta], {});
    if (this.#hasTooManyEvents()) await trimEvents(this.access, this.#eventLimit());
  }
}

import { warnOnce } from '@quorate/client/internals';
import type { FinishedStatus, WorkerOptions } from 'bullmq';
import type { JobRecord } from '../job-record.js';
import type { QueueAccess } from '../queue-access.js';
import { discard } from '../rules/remove.js';
import { isStoreFull } from '../steps/retry-policy.js';
import { BackgroundTask } from './background-task.js';
import { isForEver, keepOf, removalOptions } from './retention.js';
import { changeEach } from './sweeps.js';

/** One round lists this many of the oldest jobs, and removes up to a tenth of the listed ones. */
const maxListed = 100;
const removedShare = 1 / 10;

/**
 * Removes the oldest finished jobs of a worker's queue when the worker has no room. Otherwise, a queue would stop for ever
 * if fewer jobs fit than `removeOnComplete` or `removeOnFail` allows. Jobs without a count or an age always stay.
 */
export class EarlyRemoval {
  readonly #round = new BackgroundTask(() => this.#removeSome());
  #successfulRounds = 0;
  /** The jobs up to these tickets are kept for ever, so no round reads them again. */
  readonly #keptUntil: Partial<Record<FinishedStatus, string | undefined>> = {};

  constructor(
    private readonly access: QueueAccess,
    private readonly options: Partial<WorkerOptions>,
    private readonly trashRemoval: BackgroundTask,
  ) {}

  /** Repeats a call that is refused for lack of room, as long as finished jobs give way. */
  async withRoom<T>(call: () => Promise<T>): Promise<T> {
    const { store, keys } = this.access;
    for (;;) {
      const roundsBefore = this.#successfulRounds;
      try {
        return await call();
      } catch (error) {
        if (!isStoreFull(error) || error.outcome === 'unknown') throw error;
        // If the full prefix is the queue of a parent, removing jobs here frees nothing there.
        if (!(store.db.prefix + keys.root).startsWith(error.prefix ?? '')) throw error;
        await this.#round.done;
        if (this.#successfulRounds === roundsBefore) await this.#round.request();
        if (this.#successfulRounds === roundsBefore) throw error;
      }
    }
  }

  async #removeSome(): Promise<void> {
    if (!(await this.#removeOldest('completed')) && !(await this.#removeOldest('failed'))) return;
    // The logs of the removed jobs take room until the trash is empty.
    await this.trashRemoval.done;
    this.#successfulRounds++;
    warnOnce(
      `The BullMQ queue '${this.access.keys.name}' has no room, so its oldest finished jobs are removed earlier than removeOnComplete or removeOnFail asks. Keep fewer jobs, or give the queue more room.`,
    );
  }

  /** Returns false if no job of this state may be removed. */
  async #removeOldest(state: FinishedStatus): Promise<boolean> {
    const { access } = this;
    for (;;) {
      const range = { after: this.#keptUntil[state], limit: maxListed };
      const listed = await access.list(access.keys.tickets(state), range);
      if (listed.length === 0) return false;
      const oldest = listed.slice(0, Math.ceil(listed.length * removedShare));
      const kept = await changeEach(access, oldest, (queue, job) => {
        const isKept = this.#isKeptForEver(job, state);
        if (!isKept) discard(queue, job);
        return isKept;
      });
      // A job that another process has just removed has made room too.
      if (kept.length < oldest.length) return true;
      this.#keptUntil[state] = oldest.at(-1);
    }
  }

  #isKeptForEver({ opts }: JobRecord, state: FinishedStatus): boolean {
    const option = removalOptions[state];
    return isForEver(keepOf(opts[option] ?? this.options[option]));
  }
}

import { QuorateError } from '@quorate/client';
import type { FinishedStatus, JobProgress, RetryOptions } from 'bullmq';
import { checkSize } from '../job-record.js';
import { stateNamed } from '../layout.js';
import type { Step } from '../queue-access.js';
import * as change from '../rules/change.js';
import { release } from '../rules/deduplication.js';
import { endLimit, limitFor } from '../rules/limits.js';
import { addLogRow, trimLog } from '../rules/logs.js';
import { changeMeta, setPaused } from '../rules/meta.js';
import { separateFromParent } from '../rules/remove.js';
import { removeScheduler } from '../rules/schedulers.js';
import { isStoreFull } from '../steps/retry-policy.js';
import { weightKeyOf } from '../steps/streams.js';
import { recoverBatches } from '../tasks/batches.js';
import { removeTree, removeUnprocessedChildren } from '../tasks/remove-tree.js';
import { emptyTrash, obliterate, purgeOlder, sweep } from '../tasks/sweeps.js';
import { trimEvents } from '../tasks/trim-events.js';
import { AddingCalls } from './adding-calls.js';

export interface WithId {
  readonly id?: string;
}

/** The methods of BullMQ's interface that change a queue, or a job without its lock. Those with a cursor do all in one call. */
export class ChangingCalls extends AddingCalls {
  async updateData({ id = '' }: WithId, data: unknown): Promise<void> {
    const json = jsonOf('data', data === undefined ? {} : data);
    await this.work((queue) => change.changeData(queue, id, json));
  }

  async updateProgress(id: string, progress: JobProgress): Promise<void> {
    const json = jsonOf('progress', progress);
    await this.work((queue) => change.changeProgress(queue, id, json));
  }

  async addLog(id: string, row: string, keep = 0): Promise<number> {
    const rows = await this.work((queue) => addLogRow(queue, id, row, keep > 0 ? keep : Infinity));
    if (keep <= 0 || rows <= keep) return rows;
    await this.clearLogs(id, keep);
    return keep;
  }

  async clearLogs(id: string, given = 0): Promise<void> {
    const keep = Math.max(given, 0);
    while ((await this.run((queue) => trimLog(queue, queue.job(id), keep))) > keep);
  }

  changeDelay(id: string, delay: number): Promise<void> {
    return this.run((queue) => change.changeDelay(queue, id, delay));
  }

  changePriority(id: string, priority?: number, isFirst?: boolean): Promise<void> {
    return this.run((queue) => change.changePriority(queue, id, priority, isFirst));
  }

  promote(id: string): Promise<void> {
    return this.run((queue) => change.promoteById(queue, id));
  }

  async promoteJobs(): Promise<number> {
    await sweep(this.access, 'delayed', change.endDelay);
    return 0;
  }

  retryFinishedJob(
    { id = '' }: WithId,
    state: FinishedStatus,
    options?: RetryOptions,
  ): Promise<void> {
    return this.run((queue) => {
      const job = queue.existingJob(id, 'reprocessJob', state);
      change.retry(queue, job, options);
    }, 'work');
  }

  async retryFinishedJobs(state: FinishedStatus = 'failed', _count?: number, until = Date.now()) {
    await sweep(this.access, state, change.reopen, { until });
    return 0;
  }

  async remove(id: string, withChildren: boolean): Promise<number> {
    return Number(await removeTree(this.access, id, withChildren));
  }

  removeUnprocessedChildren(id: string): Promise<void> {
    return removeUnprocessedChildren(this.access, id);
  }

  removeChildDependency(id: string, parentKey?: string): Promise<boolean> {
    return this.run((queue) => separateFromParent(queue, id, parentKey));
  }

  async drain(withDelayed: boolean): Promise<void> {
    await this.finishBatches();
    await purgeOlder(this.access, 'waiting');
    if (withDelayed) await purgeOlder(this.access, 'delayed');
    await purgeOlder(this.access, 'prioritized');
  }

  async cleanJobsByState(name: string, time: number, limit = 0): Promise<string[]> {
    const state = stateNamed(name);
    const ids = state ? await purgeOlder(this.access, state, time, limit || Infinity) : [];
    await this.run((queue) => queue.emit('cleaned', { count: ids.length }));
    await this.queues.trashRemoval.done;
    await this.queues.eviction.evictNow();
    return ids;
  }

  async obliterate({ force }: { force: boolean }): Promise<number> {
    await this.finishBatches();
    await obliterate(this.access, force);
    this.queue.numbers.forget();
    await this.queues.trashRemoval.done;
    return 0;
  }

  /** A record and its ticket are written together, so no job is an orphan. This removes what else dead processes have left. */
  async removeOrphanedJobs(): Promise<number> {
    await recoverBatches(this.access);
    await emptyTrash(this.access);
    return 0;
  }

  /** Only old versions of BullMQ wrote that key, to Redis. */
  removeDeprecatedPriorityKey(): Promise<number> {
    return Promise.resolve(0);
  }

  removeDeduplicationKey(id: string, jobId: string): Promise<number> {
    return this.run((queue) => Number(release(queue, id, jobId)));
  }

  deleteDeduplicationKey(id: string): Promise<number> {
    return this.run((queue) => Number(release(queue, id)));
  }

  /** Returns 0 if the scheduler existed. */
  removeJobScheduler(id: string): Promise<number> {
    return this.run((queue) => Number(!removeScheduler(queue, id)));
  }

  pause(isPaused: boolean): Promise<void> {
    return this.run((queue) => setPaused(queue, isPaused));
  }

  setQueueMeta(values: Record<string, string | number>): Promise<number> {
    return this.run((queue) => changeMeta(queue, values));
  }

  removeQueueMetaFields(fields: string[]): Promise<number> {
    const changes = Object.fromEntries(fields.map((field) => [field, undefined]));
    return this.run((queue) => changeMeta(queue, changes));
  }

  setRateLimit(ms: number): Promise<void> {
    return this.run((queue) => limitFor(queue, ms));
  }

  removeRateLimitKey(): Promise<number> {
    return this.run((queue) => Number(endLimit(queue)));
  }

  trimEvents(maxLength: number): Promise<number> {
    return trimEvents(this.access, maxLength);
  }

  /** BullMQ does not use the returned id. It is that of the first event in the latest transaction. */
  async publishEvent(fields: Record<string, string | number>, maxEvents: number): Promise<string> {
    const { keys, store } = this.access;
    await this.access.run((queue) => queue.emit(String(fields.event), fields));
    this.queue.cleanup.afterEvents(maxEvents);
    return `${store.cache.get(weightKeyOf(keys.events))?.index ?? 0}-0`;
  }

  /** A step for a running job. If even the reserve of a full store is too small, a worker waits for room: an error would fail the job. */
  protected async work<T>(step: Step<T>, onNoRoom?: () => void): Promise<T> {
    const { access } = this;
    for (;;) {
      try {
        return await this.run(step, 'work', access);
      } catch (cause) {
        if (!isStoreFull(cause) || access.retryPolicy.timeoutMs !== Infinity) throw cause;
        const message = `A job of '${this.qualifiedName}' waits for room. ${cause.message} Remove finished jobs with clean.`;
        onNoRoom?.();
        await this.pauseAfterError(
          new QuorateError(cause.code, message, { prefix: cause.prefix, cause }),
          this.ended.signal,
        );
      }
    }
  }
}

/** @throws QuorateError `payload-too-large` */
export function jsonOf(part: 'data' | 'progress' | 'result', value: unknown): string {
  const json = (JSON.stringify(value) as string | undefined) ?? 'null';
  checkSize(part, json);
  return json;
}

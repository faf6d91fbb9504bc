import { QuorateError } from '@quorate/client';
import type { IQueueBackend, JobJson, JobsOptions, RepeatableOptions } from 'bullmq';
import { checkSizes, keyOfParent } from '../job-record.js';
import { Layout } from '../layout.js';
import { add, type Added, type Addition } from '../rules/add.js';
import { Refusal, refusals } from '../rules/refusals.js';
import { jobOfUnchanged, upsertScheduler } from '../rules/schedulers.js';
import { isStoreFull } from '../steps/retry-policy.js';
import { addTogether } from '../tasks/batches.js';
import { ReadingCalls } from './reading-calls.js';

/** The methods of BullMQ's interface that add jobs. */
export class AddingCalls extends ReadingCalls {
  readonly #open = new Set<Promise<unknown>>();

  async addJob(job: JobJson, id: string): Promise<string> {
    const addition = additionOf(this.qualifiedName, job, id);
    return this.#add([addition], () => this.run((queue) => add(queue, addition), 'addition'));
  }

  async addJobs(
    entries: { job: JobJson; jobId: string }[],
    onAdded?: (position: number, id: string) => void,
  ): Promise<string[]> {
    const additions = entries.map(({ job, jobId }) => additionOf(this.qualifiedName, job, jobId));
    const results = await this.#add(additions, async () => {
      if (additions.some(({ job }) => job.parent)) await this.#checkParents(additions);
      return this.#addTogether(additions);
    });
    this.queue.cleanup.afterEvents();
    for (const [i, result] of results.entries()) {
      if (typeof result === 'string') onAdded?.(i, result);
    }
    return results.map((result) => {
      if (typeof result !== 'string') throw new Refusal(result.code, result.message);
      return result;
    });
  }

  async addFlow(entries: Parameters<IQueueBackend['addFlow']>[0]) {
    const additions = entries.map(({ prefix, queueName, jobData, jobId, parentKeyOpts }) => ({
      ...additionOf(`${prefix}:${queueName}`, jobData, jobId),
      waitsForChildren: parentKeyOpts.addToWaitingChildren,
    }));
    const results = await this.#add(additions, () => this.#addTogether(additions));
    return results.map((result): [null, string | number] => [
      null,
      typeof result === 'string' ? result : result.code,
    ]);
  }

  /** Applications call this at each start, so it may use a reserve. If even that is too small, an unchanged scheduler keeps its job. */
  async addJobScheduler(
    id: string,
    next: number,
    data: string,
    opts: JobsOptions,
    repeat: RepeatableOptions,
    jobOptions: JobsOptions,
  ): Promise<[string, number]> {
    const scheduler = { id, next, data, opts, repeat };
    try {
      return await this.run((queue) => upsertScheduler(queue, scheduler, jobOptions), 'work');
    } catch (error) {
      const job =
        isStoreFull(error) && (await this.run((queue) => jobOfUnchanged(queue, scheduler)));
      if (!job) throw error;
      return job;
    }
  }

  /** Waits for the jobs that are being added. */
  override async close(force = false): Promise<void> {
    await Promise.all([super.close(force), force || Promise.allSettled(this.#open)]);
  }

  #addTogether(additions: Addition[]): Promise<Added[]> {
    return this.queues.eviction.withRoom(() => addTogether(this.access, additions));
  }

  async #add<T>(additions: Addition[], store: () => Promise<T>): Promise<T> {
    const numbered = additions.filter(({ isNumbered }) => isNumbered);
    const result = this.queues.eviction
      .withRoom(() => this.queue.numbers.take(numbered.length))
      .then((first) => {
        for (const [i, { job }] of numbered.entries()) job.id = String(first + i);
        return store();
      });
    this.#open.add(result);
    try {
      return await result;
    } catch (cause) {
      if (!isStoreFull(cause) || cause.outcome === 'unknown') throw cause;
      const message = `No job was added to '${additions[0]?.queue ?? ''}'. ${cause.message} BullMQ keeps finished jobs until removeOnComplete, removeOnFail or clean removes them.`;
      const { code, about, retryable, status, prefix } = cause;
      throw new QuorateError(code, message, { about, retryable, status, prefix, cause });
    } finally {
      this.#open.delete(result);
    }
  }

  /** A missing parent refuses all jobs of the call. */
  async #checkParents(additions: Addition[]): Promise<void> {
    const parents = new Map(additions.map(({ job }) => [keyOfParent(job), job.parent]));
    for (const { job } of additions) parents.delete(this.toKey(job.id));
    for (const [key, parent] of parents) {
      if (parent && !(await this.access.job(parent.id ?? '', new Layout(parent.queueKey)))) {
        throw refusals.noParent(key, 'addJob');
      }
    }
  }
}

/** Checks all that could refuse the job later, when its batch is committed already. */
function additionOf(queue: string, json: JobJson, id: string | undefined): Addition {
  const { name, data, opts, timestamp, parent, repeatJobKey } = json;
  const job = { id: id ?? '', name, data, opts, timestamp, parent, repeatJobKey };
  checkSizes(job);
  return { queue, job, isNumbered: !id };
}

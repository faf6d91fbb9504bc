import { QuorateError } from '@quorate/client';
import type { IQueueBackend, JobJson, JobsOptions } from 'bullmq';
import { checkNewJob, keyOfParent } from '../job-record.js';
import { Layout } from '../layout.js';
import { add, type Added, type Addition } from '../rules/add.js';
import { Refusal, refusals } from '../rules/refusals.js';
import type { Scheduler } from '../rules/scheduler-record.js';
import { jobOfUnchanged, upsertScheduler } from '../rules/schedulers.js';
import { isStoreFull } from '../steps/retry-policy.js';
import { weightKeyOf } from '../steps/streams.js';
import { addTogether } from '../tasks/batches.js';
import type { Connection } from './connection.js';

/** Adds jobs, job schedulers and custom events. */
export class Producer {
  readonly #openCalls = new Set<Promise<unknown>>();

  constructor(private readonly connection: Connection) {}

  async addJob(job: JobJson, id: string): Promise<string> {
    const addition = additionOf(this.connection.access.keys.name, job, id);
    return this.#add([addition], () =>
      this.connection.run((queue) => add(queue, addition), 'addition'),
    );
  }

  async addJobs(
    entries: { job: JobJson; jobId: string }[],
    onAdded?: (position: number, id: string) => void,
  ): Promise<string[]> {
    const additions = entries.map(({ job, jobId }) =>
      additionOf(this.connection.access.keys.name, job, jobId),
    );
    const results = await this.#add(additions, async () => {
      if (additions.some(({ job }) => job.parent)) await this.#checkParents(additions);
      return this.#addTogether(additions);
    });
    this.connection.queue.cleanup.afterEvents();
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
  async upsertScheduler(
    scheduler: Omit<Scheduler, 'iterations'>,
    jobOptions: JobsOptions,
  ): Promise<[string, number]> {
    try {
      return await this.connection.run(
        (queue) => upsertScheduler(queue, scheduler, jobOptions),
        'work',
      );
    } catch (error) {
      const job =
        isStoreFull(error) &&
        (await this.connection.run((queue) => jobOfUnchanged(queue, scheduler)));
      if (!job) throw error;
      return job;
    }
  }

  /** Returns the id of the first event in the latest transaction. That is precise enough, because BullMQ does not use the id. */
  async publishEvent(fields: Record<string, string | number>, maxEvents: number): Promise<string> {
    const { keys, store } = this.connection.access;
    await this.connection.access.run((queue) => queue.emit(String(fields.event), fields));
    this.connection.queue.cleanup.afterEvents(maxEvents);
    return `${store.cache.get(weightKeyOf(keys.events))?.index ?? 0}-0`;
  }

  /** Resolves when the jobs that are being added are stored or refused. */
  async waitForOpenCalls(): Promise<void> {
    await Promise.allSettled(this.#openCalls);
  }

  #addTogether(additions: Addition[]): Promise<Added[]> {
    return this.connection.queues.eviction.withRoom(() =>
      addTogether(this.connection.access, additions),
    );
  }

  /** Gives an id to each job that has none, and then calls `store`. */
  async #add<T>(additions: Addition[], store: () => Promise<T>): Promise<T> {
    const numbered = additions.filter(({ isNumbered }) => isNumbered);
    const result = this.connection.queues.eviction
      .withRoom(() => this.connection.queue.numbers.take(numbered.length))
      .then((first) => {
        for (const [i, { job }] of numbered.entries()) job.id = String(first + i);
        return store();
      });
    this.#openCalls.add(result);
    try {
      return await result;
    } catch (cause) {
      if (!isStoreFull(cause) || cause.outcome === 'unknown') throw cause;
      const message = `No job was added to '${additions[0]?.queue ?? ''}'. ${cause.message} BullMQ keeps finished jobs until removeOnComplete, removeOnFail or clean removes them. To let workers remove those with a count or an age earlier, pass removeJobsWhenFull: true to createBackend or QuorateBullModule in their processes.`;
      const { code, about, retryable, status, prefix } = cause;
      throw new QuorateError(code, message, { about, retryable, status, prefix, cause });
    } finally {
      this.#openCalls.delete(result);
    }
  }

  /** Throws if a parent is missing, so that no job of the call is added. */
  async #checkParents(additions: Addition[]): Promise<void> {
    const parents = new Map(additions.map(({ job }) => [keyOfParent(job), job.parent]));
    for (const { job } of additions) parents.delete(this.connection.access.keys.jobKey(job.id));
    for (const [key, parent] of parents) {
      if (
        parent &&
        !(await this.connection.access.job(parent.id ?? '', new Layout(parent.queueKey)))
      ) {
        throw refusals.noParent(key, 'addJob');
      }
    }
  }
}

/** Checks the job's sizes now, because a job cannot be refused after its batch has been committed. */
function additionOf(queue: string, json: JobJson, id: string | undefined): Addition {
  const { name, data, opts, timestamp, parent, repeatJobKey } = json;
  const job = { id: id ?? '', name, data, opts, timestamp, parent, repeatJobKey };
  checkNewJob(job);
  return { queue, job, isNumbered: !id };
}

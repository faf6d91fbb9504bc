import { QuorateError } from '@quorate/client';
import { isRefusal } from '@quorate/client/internals';
import type {
  FinishedStatus,
  KeepJobs,
  MoveToDelayedOpts,
  ParentOptions,
  WorkerOptions,
} from 'bullmq';
import { isTooLarge, jsonOf } from '../job-record.js';
import { isFromProxy } from '../proxy.js';
import { type Claim, promoteDue } from '../rules/claim.js';
import type { Failure } from '../rules/failure.js';
import { announceIfDrained, complete, fail, type FinishOptions } from '../rules/finish.js';
import * as giveBack from '../rules/give-back.js';
import { limitedMs } from '../rules/limits.js';
import type { QueueDraft } from '../rules/queue-draft.js';
import { isStoreFull } from '../steps/retry-policy.js';
import { keepOf, removalOptions } from '../tasks/retention.js';
import type { Connection } from './connection.js';
import type { JobFetcher } from './job-fetcher.js';

/** After this many conflicts, a step stops claiming the next job, because other workers seem to want that job too. */
const maxConflictsWithClaim = 4;

/** The value of `removeOnComplete` or `removeOnFail`. */
export type Removal = boolean | number | KeepJobs | undefined;

export interface FinishRequest {
  readonly job: { readonly id?: string; readonly data: unknown };
  readonly token: string;
  readonly fetchNext: boolean;
  /** The job's own option, which replaces that of the worker. */
  readonly removal: Removal;
}

/** Moves a worker's jobs out of the state `active`. If BullMQ asks for it, the same transaction claims the next job. */
export class ActiveJobs {
  constructor(
    private readonly connection: Connection,
    private readonly fetcher: JobFetcher,
    private readonly options: Partial<WorkerOptions>,
  ) {}

  async complete(request: FinishRequest, result: unknown) {
    const { interruptedJobs } = this.connection;
    const { id = '' } = request.job;
    // The processor has succeeded despite a timeout, which may have hit another job.
    if (!isStoreFull(interruptedJobs.get(id))) interruptedJobs.delete(id);
    try {
      const json = jsonOf('result', result);
      return await this.#finish('completed', request, json.length, (queue, options) =>
        complete(queue, options, json),
      );
    } catch (error) {
      throw isForbidden(error) || isTooLarge(error) ? withoutRetry(error) : error;
    }
  }

  fail(request: FinishRequest, failure: Failure) {
    const length = failure.stacktrace?.length ?? 0;
    return storeFailure(failure, (allowed) =>
      this.#finish('failed', request, length, (queue, options) => fail(queue, options, allowed)),
    );
  }

  async retryLater(
    job: giveBack.ClaimedJob,
    time: { from: number; delay: number },
    options: MoveToDelayedOpts,
  ) {
    const next = await storeFailure(options.fieldsToUpdate, (fieldsToUpdate) =>
      this.#release(job, (queue, claimNext) => {
        giveBack.retryLater(queue, job, time, { ...options, fieldsToUpdate });
        return options.fetchNext ? claimNext() : undefined;
      }),
    );
    return next === undefined || next.type === 'empty' ? [] : this.fetcher.nextJobOf(next);
  }

  retryNow(job: giveBack.ClaimedJob, isFirst: boolean, failure?: Failure): Promise<void> {
    return storeFailure(failure, (allowed) =>
      this.#release(job, (queue, _claimNext, conflicts) => {
        const promotes = this.connection.role === 'worker' && conflicts === 0;
        if (promotes) promoteDue(queue, this.fetcher.watcher.tickets);
        giveBack.retryNow(queue, job, isFirst, allowed);
      }),
    );
  }

  /** Returns how long the rate limit still lasts. */
  putBack(job: giveBack.ClaimedJob): Promise<number> {
    this.connection.interruptedJobs.delete(job.id);
    return this.#release(job, (queue) => {
      giveBack.putBack(queue, job);
      return limitedMs(queue, 0);
    });
  }

  async waitForChildren(job: giveBack.ClaimedJob, child?: ParentOptions): Promise<boolean> {
    const waits = await this.#release(job, (queue) => giveBack.waitForChildren(queue, job, child));
    if (!waits) this.connection.runningJobs.add(job);
    return waits;
  }

  /** @param outcomeLength the length of the result or of the stack traces */
  async #finish(
    state: FinishedStatus,
    { job, token, fetchNext, removal }: FinishRequest,
    outcomeLength: number,
    rule: (queue: QueueDraft, options: FinishOptions) => void,
  ) {
    const { connection, fetcher } = this;
    const { id = '' } = job;
    const keep = keepOf(removal, this.options[removalOptions[state]]);
    const options = { id, token, keepsJob: keep.count !== 0, metrics: this.options.metrics };
    if (fetchNext) fetcher.promoteManyDue();
    const { next, finishedOn } = await this.#release({ id, token }, (queue, claimNext) => {
      rule(queue, options);
      const claimed = fetchNext ? claimNext() : undefined;
      const isIdle = claimed === undefined || (claimed.type === 'empty' && !fetcher.hasDelayedJobs);
      if (isIdle) announceIfDrained(queue);
      return { next: isIdle ? undefined : claimed, finishedOn: queue.now };
    });
    const bytes = () => outcomeLength + sizeOf(job.data);
    const cleanup = connection.queue.cleanup.afterJob(state, keep, bytes);
    const [result] = await Promise.all([next && fetcher.nextJobOf(next, cleanup), cleanup]);
    return { result, finishedOn };
  }

  /**
   * Runs a step that takes a job from this worker. After a refusal for lack of room, the step claims no next job.
   * An interrupted job goes back to the queue instead, because BullMQ would count the error as its failure.
   */
  async #release<T>(
    { id, token }: giveBack.ClaimedJob,
    step: (queue: QueueDraft, claimNext: () => Claim | undefined, conflicts: number) => T,
  ): Promise<T> {
    const { connection, fetcher } = this;
    let mayClaim = true;
    connection.runningJobs.delete({ id, token });
    connection.endingJobs.add(id);
    const interruption = connection.interruptedJobs.get(id);
    try {
      if (interruption) throw interruption;
      const released = connection.runForJob(
        id,
        (queue, conflicts) => {
          const claims = mayClaim && conflicts <= maxConflictsWithClaim;
          const claimNext = () => (claims ? fetcher.claim(queue, token, conflicts) : undefined);
          return step(queue, claimNext, conflicts);
        },
        () => (mayClaim = false),
      );
      return await fetcher.locks.whileReleasing({ id, token }, released);
    } catch (error) {
      // A step that has timed out may still be applied.
      mayClaim = false;
      if (interruption ?? isStoreFull(connection.interruptedJobs.get(id))) {
        // If this fails too, the job stalls.
        await connection.run((queue) => giveBack.putBack(queue, { id, token }));
        connection.interruptedJobs.delete(id);
      }
      throw error;
    } finally {
      connection.endingJobs.delete(id);
    }
  }
}

function isForbidden(error: unknown): error is QuorateError {
  return isFromProxy(error, 403) && isRefusal(error);
}

/** If a proxy forbids the text of a failure, stores that error instead. Otherwise, the job would stall. */
function storeFailure<T>(
  failure: Failure | undefined,
  store: (failure: Failure) => Promise<T>,
): Promise<T> {
  return store(failure ?? {}).catch((error: unknown) => {
    if (failure === undefined || !isForbidden(error)) throw error;
    return store({ failedReason: `The failure reason could not be stored. ${error.message}` });
  });
}

/** Another attempt would repeat the job's work, and its result would be refused again. BullMQ recognises the error by its name. */
export function withoutRetry(cause: QuorateError): QuorateError {
  const message = `${cause.message} The job has run, and is not tried again. Store such a result elsewhere, and return its address.`;
  const error = new QuorateError(cause.code, message, { status: cause.status, cause });
  return Object.assign(error, { name: 'UnrecoverableError' });
}

/** Returns 0 if a processor has changed its job's data to something that JSON cannot express. */
function sizeOf(data: unknown): number {
  try {
    return JSON.stringify(data).length;
  } catch {
    return 0;
  }
}

import { pause } from '@quorate/client/internals';
import type {
  FinishedStatus,
  IQueueBackend,
  JobsOptions,
  KeepJobs,
  MoveToDelayedOpts,
  MoveToWaitingChildrenOpts,
  RetryJobOpts,
} from 'bullmq';
import { type Claim, promoteDue } from '../rules/claim.js';
import type { Failure } from '../rules/failure.js';
import { announceIfDrained, complete, type FinishOptions, fail } from '../rules/finish.js';
import * as giveBack from '../rules/give-back.js';
import { limitedMs } from '../rules/limits.js';
import type { QueueDraft } from '../rules/queue-draft.js';
import { advanceScheduler } from '../rules/schedulers.js';
import { recoverBatches } from '../tasks/batches.js';
import { keepOf } from '../tasks/retention.js';
import { changeEach } from '../tasks/sweeps.js';
import { jsonOf } from './changing-calls.js';
import { ClaimingCalls } from './claiming-calls.js';

/** After this many conflicts, a job ends without a claim of the next job, which other workers seem to want too. */
const maxConflictsWithClaim = 4;
/** After an outage, the worker of a job may need this much longer to reach the cluster than the worker that checks. */
const returnMs = 3000;

type Removal = boolean | number | KeepJobs | undefined;

interface Finishing {
  readonly job: { readonly id?: string; readonly data: unknown };
  readonly token: string;
  readonly fetchNext: boolean;
  readonly removal: Removal;
  /** The result or the stack traces. */
  readonly text: string;
}

/** BullMQ's whole interface. This class adds the methods for a job that a worker holds. */
export class Backend extends ClaimingCalls implements IQueueBackend {
  readonly #siblings = new Map<string, Backend>();

  /** A flow asks for each of its jobs. */
  forQueue(name: string, prefix = this.prefix): IQueueBackend {
    const key = `${prefix}:${name}`;
    if (this.#siblings.size > 100) this.#siblings.clear();
    const sibling =
      this.#siblings.get(key) ?? new Backend(this.queues, name, { prefix }, 'sibling');
    this.#siblings.set(key, sibling);
    return sibling;
  }

  async moveToCompleted(
    job: Finishing['job'],
    result: unknown,
    ownRemoval: Removal,
    token: string,
    fetchNext: boolean,
  ) {
    const text = jsonOf('result', result);
    const removal = ownRemoval ?? this.options.removeOnComplete;
    return this.#finish('completed', { job, token, fetchNext, removal, text }, (queue, ending) =>
      complete(queue, ending, text),
    );
  }

  moveToFailed(
    job: Finishing['job'],
    failedReason: string,
    ownRemoval: Removal,
    token: string,
    fetchNext: boolean,
    failure?: Failure,
  ) {
    const text = failure?.stacktrace ?? '';
    const removal = ownRemoval ?? this.options.removeOnFail;
    return this.#finish('failed', { job, token, fetchNext, removal, text }, (queue, ending) =>
      fail(queue, ending, { ...failure, failedReason }),
    );
  }

  async moveToDelayed(
    id: string,
    from: number,
    delay: number,
    token = '0',
    options: MoveToDelayedOpts = {},
  ) {
    const next = await this.#letGo(id, token, (queue, claimNext) => {
      giveBack.retryLater(queue, { id, token }, { from, delay }, options);
      return options.fetchNext ? claimNext() : undefined;
    });
    return next === undefined || next.type === 'empty' ? [] : this.nextJobOf(next);
  }

  retryJob(id: string, isFirst: boolean, token = '0', options?: RetryJobOpts): Promise<void> {
    return this.#letGo(id, token, (queue) => {
      if (this.role === 'worker') promoteDue(queue, this.watcher.tickets);
      giveBack.retryNow(queue, { id, token }, isFirst, options?.fieldsToUpdate);
    });
  }

  /** Returns how long the rate limit still lasts. */
  moveJobFromActiveToWait(id: string, token = '0'): Promise<number> {
    return this.#letGo(id, token, (queue) => {
      giveBack.putBack(queue, { id, token });
      return limitedMs(queue, 0);
    });
  }

  moveToWaitingChildren(id: string, token: string, options?: MoveToWaitingChildrenOpts) {
    return this.#letGo(id, token, (queue) =>
      giveBack.waitForChildren(queue, { id, token }, options?.child),
    );
  }

  updateJobSchedulerNextMillis(
    id: string,
    next: number,
    _data: string,
    jobOptions: JobsOptions,
    startedJobId?: string,
  ): Promise<string | null> {
    return this.work((queue) => advanceScheduler(queue, { id, next }, startedJobId, jobOptions));
  }

  /** Each worker calls this regularly, so it also tidies up after other dead processes. */
  async moveStalledJobsToWait(): Promise<string[]> {
    const { access } = this;
    const { keys } = access;
    const { maxStalledCount = 1, stalledInterval = 0 } = this.options;
    const active = await access.list(keys.tickets('active'));
    const locks = new Set(active.length > 0 ? await access.list(keys.key('locks')) : []);
    const unlocked = active.filter((ticket) => !locks.has(keys.key('locks', keys.idIn(ticket))));
    void this.queues.trashRemoval.request();
    await recoverBatches(access).catch((error: unknown) => this.report(error));
    if (unlocked.length > 0) {
      const { signal } = this.ended;
      await pause(Math.min(stalledInterval, returnMs), { signal, realTime: true });
    }
    return changeEach(access, unlocked, (queue, job) =>
      giveBack.recoverIfStalled(queue, job, maxStalledCount),
    );
  }

  async #finish(
    state: FinishedStatus,
    { job, token, fetchNext, removal, text }: Finishing,
    end: (queue: QueueDraft, ending: FinishOptions) => void,
  ) {
    const { id = '' } = job;
    const keep = keepOf(removal);
    const ending = { id, token, keepsJob: keep.count !== 0, metrics: this.options.metrics };
    if (fetchNext) this.promoteManyDue();
    const { next, finishedOn } = await this.#letGo(id, token, (queue, claimNext) => {
      end(queue, ending);
      const claimed = fetchNext ? claimNext() : undefined;
      const isIdle = claimed === undefined || (claimed.type === 'empty' && !this.hasDelayedJobs);
      if (isIdle) announceIfDrained(queue);
      return { next: isIdle ? undefined : claimed, finishedOn: queue.now };
    });
    const cleanup = this.queue.cleanup.afterJob(state, keep, () => text.length + sizeOf(job.data));
    const [result] = await Promise.all([next && this.nextJobOf(next, cleanup), cleanup]);
    return { result, finishedOn };
  }

  /** Runs the step with which a worker lets go of a job. Without room, it claims no next job. */
  #letGo<T>(
    id: string,
    token: string,
    step: (queue: QueueDraft, claimNext: () => Claim | undefined) => T,
  ): Promise<T> {
    let mayClaim = true;
    const end = this.work(
      (queue, conflicts) =>
        step(queue, () =>
          mayClaim && conflicts <= maxConflictsWithClaim
            ? this.claim(queue, token, conflicts)
            : undefined,
        ),
      () => (mayClaim = false),
    );
    return this.locks.whileReleasing({ id, token }, end);
  }
}

/** A processor may have put anything into its job's data. */
function sizeOf(data: unknown): number {
  try {
    return JSON.stringify(data).length;
  } catch {
    return 0;
  }
}

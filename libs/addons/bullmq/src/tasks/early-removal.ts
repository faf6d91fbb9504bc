import { QuorateError, type Usage } from '@quorate/client';
import { pause } from '@quorate/client/internals';
import type { FinishedStatus, WorkerOptions } from 'bullmq';
import type { JobRecord } from '../job-record.js';
import { trackLoweredLimits } from '../lowered-limits.js';
import type { OpenQueues } from '../open-queues.js';
import type { QueueAccess } from '../queue-access.js';
import { discard } from '../rules/remove.js';
import { shareForAdditions } from '../steps/headroom.js';
import { costOf, NoSpaceError } from '../steps/reserve.js';
import { BackgroundTask } from './background-task.js';
import { isForEver, keepOf, removalOptions } from './retention.js';
import { changeEach } from './sweeps.js';

const states = ['completed', 'failed'] as const;
const pageLength = 16;
/** Measuring a queue visits all its keys, so writes share the result for this long. */
const usageMs = 1000;
const msBetweenWarnings = 60_000;
const hasSpace = 'space has just become available';
/** With `removeJobsWhenFull`, workers keep this share of a limit free for new jobs, in addition to the headroom. */
const shareForNewJobs = 1 / 8;
/** A worker checks that space after its own writes, and regularly because other processes write too. */
const minMsBetweenChecks = 50;
const maxMsBetweenChecks = 1000;
/** The workers of all queues see the same shortage. Each removes only this much before it measures again, so that they share the loss. */
const shareInOneRound = 1 / 64;
const maxBytesInOneRound = 256 * 1024;

type Tickets = Record<FinishedStatus, string[]>;

export type RemovalOptions = Partial<WorkerOptions> & { readonly removeJobsWhenFull: boolean };

/**
 * With `removeJobsWhenFull`, removes a queue's oldest finished jobs when space is low, also in advance, because a worker does not
 * learn that a producer was rejected. Without that setting, it only explains why a write waits: a finished job is users' data, and its
 * id keeps the job from running again.
 */
export class EarlyRemoval {
  /** Rejected writes are retried one at a time, so that each gets the space that was freed for it. */
  #line: Promise<unknown> = Promise.resolve();
  #measured: { readonly usage: Usage; readonly at: number } | undefined;
  /** The jobs up to these tickets are kept forever, so they are not read again. */
  readonly #keptUntil: Partial<Record<FinishedStatus, string | undefined>> = {};
  readonly #removed = { completed: 0, failed: 0 };
  readonly #warning = new BackgroundTask(() => this.#warn());
  readonly #check = new BackgroundTask(async () => {
    await this.#freeForNewJobs().finally(() => this.#pause(minMsBetweenChecks));
  });

  constructor(
    private readonly access: QueueAccess,
    private readonly options: RemovalOptions,
    private readonly queues: Pick<OpenQueues, 'eviction' | 'trashRemoval'>,
  ) {
    if (options.removeJobsWhenFull) void this.#checkRegularly();
  }

  /** Retries the call of a step that does not fit, as long as finished jobs may be removed for it. */
  withRoom<T>(call: () => Promise<T>): Promise<T> {
    const retry = (hadSpace = false): Promise<T> =>
      call().catch(async (error: unknown) => {
        if (!this.#mayHelp(error)) throw error;
        const obstacle = await this.#removeFor(error).catch(
          (cause: unknown) => `a call has failed (${String(cause)})`,
        );
        if (obstacle === undefined) return retry();
        // Another queue may have freed the space. Only one retry, because the estimate of the write's size may be too low.
        if (obstacle === hasSpace && !hadSpace) return retry(true);
        const message = `${error.message} Finished jobs are kept, because ${obstacle}.`;
        throw new QuorateError(error.code, message, error);
      });
    if (this.options.removeJobsWhenFull) void this.#check.request();
    return call().catch((error: unknown) => {
      if (!this.#mayHelp(error)) throw error;
      return this.#inLine(() => retry());
    });
  }

  #inLine<T>(next: () => Promise<T>): Promise<T> {
    return (this.#line = this.#line.then(next, next));
  }

  async #checkRegularly(): Promise<void> {
    while (!this.access.retryPolicy.signal?.aborted) {
      await this.#check.request();
      await this.#pause(maxMsBetweenChecks);
    }
  }

  /** Removes jobs even if they cannot free enough, because the workers of other queues may free the rest. */
  async #freeForNewJobs(): Promise<void> {
    if ((await this.#bytesOfNextRound()) === 0) return;
    // Old events go before jobs.
    await this.queues.eviction.checkNow();
    const round = async () => {
      const bytes = await this.#bytesOfNextRound();
      return bytes > 0 && this.#remove((await this.#choose(bytes)).tickets);
    };
    while (await this.#inLine(round));
  }

  /** Returns 0 if new jobs have their space, or if a limit that lacks it was set below its usage. */
  async #bytesOfNextRound(): Promise<number> {
    let bytes = 0;
    for (const { prefix, usedBytes, limitBytes, isLowered } of await this.#spaces()) {
      const share = (prefix ? shareForAdditions : 1) - shareForNewJobs;
      const excessBytes = usedBytes - limitBytes * share;
      if (excessBytes > 0 && isLowered) return 0;
      bytes = Math.max(bytes, Math.min(excessBytes, limitBytes * shareInOneRound));
    }
    return Math.min(bytes, maxBytesInOneRound);
  }

  #mayHelp(error: unknown): error is NoSpaceError {
    return error instanceof NoSpaceError && this.#isUnder(error.prefix);
  }

  #isUnder(fullPrefix = ''): boolean {
    return (this.access.store.db.prefix + this.access.keys.root).startsWith(fullPrefix);
  }

  /** Returns why no job may be removed, or undefined after a removal. */
  async #removeFor({ neededBytes }: NoSpaceError): Promise<string | undefined> {
    const full = await this.#spacesWithout(neededBytes);
    if (full[0] === undefined) return hasSpace;
    if (full.some((one) => one.isLowered)) return 'the limit was set below the usage at that time';
    if (!this.options.removeJobsWhenFull) {
      return 'removeOnComplete and removeOnFail have not removed them yet. Call clean, and keep fewer jobs from now on. To let the worker remove the oldest ones early, pass removeJobsWhenFull: true to createBackend or QuorateBullModule';
    }
    const { tickets, isEnough } = await this.#choose(
      Math.max(...full.map((one) => one.missingBytes)),
    );
    if (!isEnough) return 'removing those with a count or an age would not free enough';
    await this.#remove(tickets);
    return undefined;
  }

  /** Returns false if there was nothing to remove. */
  async #remove(tickets: Tickets): Promise<boolean> {
    if (states.every((state) => tickets[state].length === 0)) return false;
    for (const state of states) {
      this.#removed[state] += (await changeEach(this.access, tickets[state], discard)).length;
    }
    void this.#warning.request();
    // The logs of the removed jobs take space until the trash is empty.
    await this.queues.trashRemoval.done;
    return true;
  }

  async #usage(): Promise<Usage> {
    if (this.#measured === undefined || performance.now() - this.#measured.at >= usageMs) {
      const usage = await this.access.store.db.usage(this.access.keys.root);
      this.#measured = { usage, at: performance.now() };
    }
    return this.#measured.usage;
  }

  /** Returns the store and the limited prefixes around the queue, outermost first. */
  async #spaces() {
    const { store, keys, retryPolicy } = this.access;
    const { quota, items } = await store.db.limits(keys.root, { signal: retryPolicy.signal });
    const lowered = trackLoweredLimits(store.db, items);
    // Leases, locks and transaction results may exceed the quota, so they do not show that it was lowered.
    const isAboveQuota = quota.usedBytes > (quota.limitBytes ?? Infinity);
    const parts = isAboveQuota ? (await this.#usage()).quota.parts : undefined;
    const storedBytes = parts ? parts.keys + parts.states : 0;
    return [{ ...quota, prefix: '' }, ...items].flatMap(({ prefix, usedBytes, limitBytes }) => {
      if (limitBytes === null || !this.#isUnder(prefix)) return [];
      const isLowered = prefix ? lowered.has(prefix) : storedBytes > limitBytes;
      return [{ prefix, usedBytes, limitBytes, isLowered }];
    });
  }

  /** Returns the spaces in which a write of this size does not fit. */
  async #spacesWithout(neededBytes: number) {
    return (await this.#spaces()).flatMap((space) => {
      const reserve = this.access.store.reserves.forRefusal(space.prefix);
      const missingBytes =
        reserve?.missingFor(neededBytes, space.limitBytes - space.usedBytes) ?? 0;
      return missingBytes > 0 ? [{ ...space, missingBytes }] : [];
    });
  }

  /** Returns the tickets of the oldest removable jobs that take this much space, or of all of them if they take less. */
  async #choose(bytes: number): Promise<{ tickets: Tickets; isEnough: boolean }> {
    const { access } = this;
    const { keys } = access;
    const chosen = { completed: Array<string>(), failed: Array<string>() };
    let leftBytes = bytes;
    for (const state of states) {
      const option = removalOptions[state];
      for await (const page of access.pages(
        keys.tickets(state),
        pageLength,
        this.#keptUntil[state],
      )) {
        const jobs = await Promise.all(page.map((ticket) => access.job(keys.idIn(ticket))));
        for (const job of jobs) {
          if (job?.state !== state) continue;
          if (isForEver(keepOf(job.opts[option], this.options[option]))) continue;
          chosen[state].push(keys.ticket(job));
          leftBytes -= await this.#sizeOf(job);
          if (leftBytes <= 0) return { tickets: chosen, isEnough: true };
        }
        // A job that is finishing now can still get a ticket before the newest ones, or before those that another worker has just removed.
        const isSettled = jobs.filter((job) => job?.state === state).length === pageLength;
        if (chosen[state].length === 0 && isSettled) this.#keptUntil[state] = page.at(-1);
      }
    }
    return { tickets: chosen, isEnough: false };
  }

  async #sizeOf(job: JobRecord): Promise<number> {
    const { keys } = this.access;
    const { db } = this.access.store;
    const cost = (key: string, value: string) => costOf(db.prefix + key, { value });
    const dataKey = keys.key('data', job.id);
    let bytes = cost(keys.key('jobs', job.id), JSON.stringify(job)) + cost(keys.ticket(job), '');
    if (job.data === undefined) bytes += cost(dataKey, (await db.get(dataKey)) ?? '');
    if (job.folder) bytes += (await db.usage(keys.key('attached', `${job.folder}/`))).usedBytes;
    return bytes;
  }

  async #warn(): Promise<void> {
    const { keys } = this.access;
    const { completed, failed } = this.#removed;
    process.emitWarning(
      `The BullMQ queue '${keys.name}' has run out of space. So far, this worker has removed ${completed} completed and ${failed} failed jobs earlier than removeOnComplete or removeOnFail asks. Keep fewer jobs, or give the queue more space.`,
      'QuorateWarning',
    );
    await this.#pause(msBetweenWarnings);
  }

  #pause(ms: number): Promise<unknown> {
    return pause(ms, { signal: this.access.retryPolicy.signal, unref: true, realTime: true });
  }
}

import { QuorateError, type Usage } from '@quorate/client';
import { pause } from '@quorate/client/internals';
import type { FinishedStatus, WorkerOptions } from 'bullmq';
import type { JobRecord } from '../job-record.js';
import { trackLoweredLimits } from '../lowered-limits.js';
import type { QueueAccess } from '../queue-access.js';
import { discard } from '../rules/remove.js';
import { costOf, NoSpaceError } from '../steps/reserve.js';
import { BackgroundTask } from './background-task.js';
import { isForEver, keepOf, removalOptions } from './retention.js';
import { changeEach } from './sweeps.js';

const states = ['completed', 'failed'] as const;
const pageLength = 16;
/** Measuring a queue visits all its keys, so writes share the result for this long. */
const usageMs = 1000;
const msBetweenWarnings = 60_000;
/** Other data includes the shared reserve and the receipts, which may grow by this much without another workload. */
const toleratedBytes = 80 * 1024;
/** Beyond that, a queue has filled a space itself only if other data takes less than this share of it. */
const shareOfOthers = 1 / 8;
const hasSpace = 'space has just become available';

export type RemovalOptions = Partial<WorkerOptions> & { readonly removeJobsWhenFull: boolean };

/**
 * Removes the oldest finished jobs of a queue that has filled its space itself. Otherwise, the queue would stop forever if fewer
 * jobs fit than `removeOnComplete` or `removeOnFail` allows. These jobs are users' data, so other data displaces them only with
 * `removeJobsWhenFull`.
 */
export class EarlyRemoval {
  /** Rejected writes are retried one at a time, so that each gets the space that was freed for it. */
  #line: Promise<unknown> = Promise.resolve();
  #measured: { readonly usage: Usage; readonly at: number } | undefined;
  /** The size of all other data at the first removal for a step. If it grows, another workload is taking the freed space. */
  readonly #otherBytes = new WeakMap<object, number>();
  /** The jobs up to these tickets are kept forever, so they are not read again. */
  readonly #keptUntil: Partial<Record<FinishedStatus, string | undefined>> = {};
  readonly #removed = { completed: 0, failed: 0 };
  readonly #warning = new BackgroundTask(() => this.#warn());

  constructor(
    private readonly access: QueueAccess,
    private readonly options: RemovalOptions,
    private readonly trashRemoval: BackgroundTask,
  ) {}

  /** Retries the call of a step that does not fit, as long as finished jobs may be removed for it. */
  withRoom<T>(step: object, call: () => Promise<T>): Promise<T> {
    const retry = (hadSpace = false): Promise<T> =>
      call().catch(async (error: unknown) => {
        if (!this.#mayHelp(error)) throw error;
        const obstacle = await this.#removeFor(step, error).catch(
          (cause: unknown) => `a call has failed (${String(cause)})`,
        );
        if (obstacle === undefined) return retry();
        // Another queue may have freed the space. Only one retry, because the estimate of the write's size may be too low.
        if (obstacle === hasSpace && !hadSpace) return retry(true);
        const message = `${error.message} Finished jobs are kept, because ${obstacle}.`;
        throw new QuorateError(error.code, message, error);
      });
    return call().catch((error: unknown) => {
      if (!this.#mayHelp(error)) throw error;
      const next = () => retry();
      return (this.#line = this.#line.then(next, next));
    });
  }

  #mayHelp(error: unknown): error is NoSpaceError {
    return error instanceof NoSpaceError && this.#isUnder(error.prefix);
  }

  #isUnder(fullPrefix = ''): boolean {
    return (this.access.store.db.prefix + this.access.keys.root).startsWith(fullPrefix);
  }

  /** Returns why no job may be removed, or undefined after a removal. */
  async #removeFor(step: object, { neededBytes }: NoSpaceError): Promise<string | undefined> {
    const otherBefore = this.#otherBytes.get(step);
    const own = await this.#usage(otherBefore === undefined ? usageMs : 0);
    const full = await this.#spacesWithout(neededBytes);
    if (full[0] === undefined) return hasSpace;
    // Leases, locks and transaction results may exceed the quota, so they do not show that it was lowered.
    const { keys, states: typedStates } = own.quota.parts;
    if (full.some((one) => (one.prefix ? one.isLowered : keys + typedStates > one.limitBytes))) {
      return 'the limit was set below the usage at that time';
    }
    // Both sizes must come from one response, or the queue's own changes would count as other data.
    const outermost = own.limits?.find(({ prefix }) => prefix === full[0]?.prefix) ?? own.quota;
    const otherBytes = outermost.usedBytes - own.usedBytes;
    const allowedBytes = Math.min(full[0].limitBytes * shareOfOthers, otherBefore ?? Infinity);
    const isShared = otherBytes >= Math.min(own.usedBytes, allowedBytes + toleratedBytes);
    if (isShared && !this.options.removeJobsWhenFull) {
      return 'other data is filling the space. To let the worker remove the oldest ones anyway, pass removeJobsWhenFull: true to createBackend or QuorateBullModule';
    }
    const tickets = await this.#choose(Math.max(...full.map(({ missingBytes }) => missingBytes)));
    if (tickets === undefined) return 'removing those with a count or an age would not free enough';
    this.#otherBytes.set(step, otherBefore ?? otherBytes);
    for (const state of states) {
      this.#removed[state] += (await changeEach(this.access, tickets[state], discard)).length;
    }
    void this.#warning.request();
    // The logs of the removed jobs take space until the trash is empty.
    await this.trashRemoval.done;
    return undefined;
  }

  async #usage(maxAgeMs: number): Promise<Usage> {
    if (this.#measured === undefined || performance.now() - this.#measured.at >= maxAgeMs) {
      const usage = await this.access.store.db.usage(this.access.keys.root);
      this.#measured = { usage, at: performance.now() };
    }
    return this.#measured.usage;
  }

  /** Of the store and the limited prefixes around the queue, returns those in which a write of this size does not fit, outermost first. */
  async #spacesWithout(neededBytes: number) {
    const { db, reserves } = this.access.store;
    const { quota, items } = await db.limits(this.access.keys.root);
    const lowered = trackLoweredLimits(db, items);
    return [{ ...quota, prefix: '' }, ...items].flatMap(({ prefix, usedBytes, limitBytes }) => {
      if (limitBytes === null || !this.#isUnder(prefix)) return [];
      const freeBytes = limitBytes - usedBytes;
      const missingBytes = reserves.forRefusal(prefix)?.missingFor(neededBytes, freeBytes) ?? 0;
      return missingBytes > 0
        ? [{ prefix, limitBytes, missingBytes, isLowered: lowered.has(prefix) }]
        : [];
    });
  }

  /** Returns the tickets of the oldest removable jobs that take this much space, or undefined if all of them take less. */
  async #choose(bytes: number): Promise<Record<FinishedStatus, string[]> | undefined> {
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
        for (const job of await Promise.all(page.map((ticket) => access.job(keys.idIn(ticket))))) {
          if (job?.state !== state) continue;
          if (isForEver(keepOf(job.opts[option] ?? this.options[option]))) continue;
          chosen[state].push(keys.ticket(job));
          if ((leftBytes -= await this.#sizeOf(job)) <= 0) return chosen;
        }
        if (chosen[state].length === 0 && page.length > 0) this.#keptUntil[state] = page.at(-1);
      }
    }
    return undefined;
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
    const { keys, retryPolicy } = this.access;
    const { completed, failed } = this.#removed;
    process.emitWarning(
      `The BullMQ queue '${keys.name}' has run out of space. So far, this worker has removed ${completed} completed and ${failed} failed jobs earlier than removeOnComplete or removeOnFail asks. Keep fewer jobs, or give the queue more space.`,
      'QuorateWarning',
    );
    await pause(msBetweenWarnings, { signal: retryPolicy.signal, unref: true, realTime: true });
  }
}

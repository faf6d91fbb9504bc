import type { DependenciesOpts, FinishedStatus, JobState } from 'bullmq';
import { type Link, stateNamed } from '../layout.js';
import * as children from '../queries/children.js';
import * as jobs from '../queries/jobs.js';
import { keysInRange, type Range } from '../queries/ranges.js';
import { fieldsOf } from '../queries/schedulers.js';
import { holderOf } from '../rules/deduplication.js';
import { isMaxed, limitedMs, rateLimitOf } from '../rules/limits.js';
import { refusals } from '../rules/refusals.js';
import type { Scheduler } from '../rules/scheduler-record.js';
import { type Batches, batchesKey, finishBatches } from '../tasks/batches.js';
import { Connection } from './connection.js';

/** The methods of BullMQ's interface that only read. */
export class ReadingCalls extends Connection {
  async getJobData(id: string) {
    return jobs.withData(this.access, await this.access.job(id));
  }

  async getState(id: string): Promise<JobState | 'unknown'> {
    return (await this.access.job(id))?.state ?? 'unknown';
  }

  async isJobInState(state: string, id: string): Promise<boolean> {
    return (await this.getState(id)) === stateNamed(state);
  }

  async isFinished(id: string, withOutcome = false): Promise<number | [number, string]> {
    const job = await this.access.job(id);
    let answer: [number, string] = [0, ''];
    if (job === undefined) answer = [-1, refusals.noJob(this.toKey(id), 'isFinished').message];
    else if (job.state === 'completed') answer = [1, job.returnvalue ?? 'null'];
    else if (job.state === 'failed') answer = [2, job.failedReason ?? ''];
    // Only `waitUntilFinished` asks for the outcome. If there is none yet, it waits for an event.
    else if (withOutcome) for (const reader of this.queue.eventReaders) reader.noteWaiter(id);
    return withOutcome ? answer : answer[0];
  }

  getJobLogs(id: string, start: number, end: number, isAscending: boolean) {
    return jobs.logOf(this.access, id, { start, end }, isAscending);
  }

  async getCounts(types: string[], delayedBefore?: number): Promise<number[]> {
    const counts = await jobs.countsOf(this.access, types);
    if (delayedBefore === undefined || !types.includes('delayed')) return counts;
    const delayed = await jobs.countDelayedBefore(this.access, delayedBefore);
    return counts.with(types.indexOf('delayed'), delayed);
  }

  getCountsPerPriority(priorities: number[]): Promise<number[]> {
    return Promise.all(priorities.map((one) => jobs.countWithPriority(this.access, one)));
  }

  async getRanges(types: string[], start = 0, end = 1, isAscending = false) {
    await this.finishBatches();
    const lists = types.map((type) => jobs.idsOf(this.access, type, { start, end }, isAscending));
    return (await Promise.all(lists)) as [string][];
  }

  getMetrics(state: FinishedStatus, start = 0, end = -1) {
    return jobs.metricsOf(this.access, state, { start, end });
  }

  async getDependencyCounts(id: string, links: string[]): Promise<number[]> {
    await this.finishBatches();
    return Promise.all(links.map((link) => children.countChildren(this.access, id, link as Link)));
  }

  async getDependencies(id: string, options: DependenciesOpts) {
    await this.finishBatches();
    return children.dependenciesOf(this.access, id, options);
  }

  async getProcessedChildrenValues(id: string) {
    return children.outcomesOf(await children.childrenOf(this.access, id, 'processed'));
  }

  async getIgnoredChildrenFailures(id: string) {
    return children.outcomesOf(await children.childrenOf(this.access, id, 'ignored'));
  }

  /** @param key that of a job, followed by `:processed` or `:dependencies` */
  paginate(key: string, range: Range) {
    const id = key.slice(this.toKey('').length, key.lastIndexOf(':'));
    const link = key.endsWith(':processed') ? 'processed' : 'unprocessed';
    return children.pageOfChildren(this.access, id, link, range);
  }

  async getJobScheduler(id: string): Promise<[string[] | null, string | null]> {
    const scheduler = await this.#scheduler(id);
    if (scheduler === undefined) return [null, null];
    return [Object.entries(fieldsOf(scheduler)).flat(), String(scheduler.next)];
  }

  async isJobScheduler(id: string): Promise<boolean> {
    return (await this.#scheduler(id)) !== undefined;
  }

  async getJobSchedulerData(id: string) {
    return fieldsOf(await this.#scheduler(id));
  }

  async getJobSchedulersRange(start: number, end: number, isAscending: boolean) {
    const { keys } = this.access;
    const page = await keysInRange(this.access, keys.key('schedule'), { start, end }, isAscending);
    return page.flatMap((key) => [keys.idIn(key), String(keys.numberIn(key))]);
  }

  getJobSchedulersCount(): Promise<number> {
    return this.access.count(this.access.keys.key('schedule'));
  }

  async getQueueMeta(): Promise<Record<string, string>> {
    return (await this.access.read<Record<string, string>>(this.access.keys.meta)) ?? {};
  }

  async getQueueMetaField(field: string): Promise<string | null> {
    return (await this.getQueueMeta())[field] ?? null;
  }

  async getQueueMetaFields(fields: string[]): Promise<(string | null)[]> {
    const meta = await this.getQueueMeta();
    return fields.map((field) => meta[field] ?? null);
  }

  async hasQueueMetaField(field: string): Promise<boolean> {
    return (await this.getQueueMetaField(field)) !== null;
  }

  isMaxed(): Promise<boolean> {
    return this.access.run((queue) => isMaxed(queue, queue.meta()));
  }

  getRateLimitTtl(max = 0): Promise<number> {
    return this.access.run((queue) => limitedMs(queue, max || rateLimitOf(queue.meta())?.max));
  }

  getDeduplicationJobId(id: string): Promise<string | null> {
    return this.access.run((queue) => holderOf(queue, id)?.jobId ?? null);
  }

  async getClientList(): Promise<string[]> {
    const clients = await this.access.entries(this.access.keys.clients);
    return [clients.map(({ value }) => value).join('\n')];
  }

  /** A call about many jobs does this first, so that it never finds a part of a batch whose producer has died. */
  protected async finishBatches(): Promise<void> {
    await finishBatches(this.access, await this.access.read<Batches>(batchesKey));
  }

  #scheduler(id: string): Promise<Scheduler | undefined> {
    return this.access.read(this.access.keys.key('schedulers', id));
  }
}

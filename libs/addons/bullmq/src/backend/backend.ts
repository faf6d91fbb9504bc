import { EventEmitter } from 'node:events';
import {
  type DependenciesOpts,
  type FinishedStatus,
  type IQueueBackend,
  type JobJson,
  type JobProgress,
  type JobsOptions,
  type JobState,
  type MoveToDelayedOpts,
  type MoveToWaitingChildrenOpts,
  QueueKeys,
  type RepeatableOptions,
  type RetryJobOpts,
  type RetryOptions,
  type StreamReadRaw,
  type WorkerOptions,
} from 'bullmq';
import { jsonOf } from '../job-record.js';
import { type Link, parseJobKey, stateNamed } from '../layout.js';
import type { OpenQueues } from '../open-queues.js';
import * as children from '../queries/children.js';
import * as jobs from '../queries/jobs.js';
import { clientListOf, metaOf } from '../queries/queue.js';
import type { Range } from '../queries/ranges.js';
import * as schedulers from '../queries/schedulers.js';
import type { QueueAccess } from '../queue-access.js';
import { checkDatabase, defaultPrefix } from '../redis-databases.js';
import * as change from '../rules/change.js';
import { holderOf, release } from '../rules/deduplication.js';
import type { Failure } from '../rules/failure.js';
import * as limits from '../rules/limits.js';
import { changeMeta, setPaused } from '../rules/meta.js';
import { separateFromParent } from '../rules/remove.js';
import { advanceScheduler, removeScheduler } from '../rules/schedulers.js';
import { finishCommittedBatches } from '../tasks/batches.js';
import { removeTree, removeUnprocessedChildren } from '../tasks/remove-tree.js';
import { sweep } from '../tasks/sweeps.js';
import { trimEvents } from '../tasks/trim-events.js';
import { ActiveJobs, type FinishRequest, type Removal } from './active-jobs.js';
import { Connection } from './connection.js';
import { JobFetcher } from './job-fetcher.js';
import { addLog, clearLogs } from './job-logs.js';
import * as maintenance from './maintenance.js';
import { Producer } from './producer.js';
import type { Role } from './role.js';
import type { WithRunningJobs } from './running-jobs.js';

const maxSiblings = 100;

interface WithId {
  readonly id?: string;
}

/** BullMQ's interface to its store. Each method only converts BullMQ's arguments and results, and calls the module that does the work. */
export class Backend extends EventEmitter implements IQueueBackend {
  readonly qualifiedName: string;
  readonly keys: Record<string, string>;
  readonly minimumBlockTimeout = 0.001;
  closing: Promise<void> | undefined;
  readonly #prefix: string;
  readonly #connection: Connection;
  readonly #producer: Producer;
  readonly #fetcher: JobFetcher;
  readonly #active: ActiveJobs;
  readonly #siblings = new Map<string, Backend>();

  constructor(
    queues: OpenQueues,
    private readonly name: string,
    private readonly options: Partial<WorkerOptions>,
    role: Role,
    removeJobsWhenFull = false,
  ) {
    super();
    this.#prefix = options.prefix ?? defaultPrefix;
    this.qualifiedName = `${this.#prefix}:${name}`;
    if (role !== 'flows') checkDatabase(queues.db, this.#prefix, name, options.connection);
    this.keys = new QueueKeys(this.#prefix).getKeys(name);
    this.#connection = new Connection(queues, this.qualifiedName, role, (error) => {
      if (this.listenerCount('error') > 0) this.emit('error', error);
    });
    this.#producer = new Producer(this.#connection);
    this.#fetcher = new JobFetcher(this.#connection, options);
    this.#active = new ActiveJobs(this.#connection, this.#fetcher, options);
    if (role === 'worker') {
      this.#connection.registerWorker(this.clientName(options.name ? `:w:${options.name}` : ''), {
        ...options,
        removeJobsWhenFull,
      });
    }
  }

  /** For a shutdown, which waits for these jobs or gives them back. */
  get runningJobs(): WithRunningJobs['runningJobs'] {
    return this.#connection.runningJobs.all;
  }

  get endingJobs(): WithRunningJobs['endingJobs'] {
    return [...this.#connection.endingJobs];
  }

  beginShutdown(): void {
    this.#connection.shutdown?.begin();
  }

  get #access(): QueueAccess {
    return this.#connection.access;
  }

  // Names, opening and closing

  toKey(type: string): string {
    return `${this.qualifiedName}:${type}`;
  }

  parseNodeKey(key: string) {
    return parseJobKey(key, this.#prefix);
  }

  clientName(suffix = ''): string {
    return `${this.#prefix}:${Buffer.from(this.name).toString('base64')}${suffix}`;
  }

  /** FlowProducer calls this for each job of a flow, so the backends are cached. */
  forQueue(name: string, prefix = this.#prefix): IQueueBackend {
    const key = `${prefix}:${name}`;
    if (this.#siblings.size > maxSiblings) this.#siblings.clear();
    const options = { prefix, connection: this.options.connection ?? {} };
    return this.#siblings.getOrInsertComputed(
      key,
      () => new Backend(this.#connection.queues, name, options, 'sibling'),
    );
  }

  waitUntilReady(): Promise<void> {
    return this.#connection.waitUntilReady();
  }

  /** Without `force`, this waits for the jobs that are being added. */
  async close(force = false): Promise<void> {
    this.closing ??= this.disconnect().then(() =>
      force ? undefined : this.#connection.waitForCleanup(),
    );
    await Promise.all([this.closing, force || this.#producer.waitForOpenCalls()]);
  }

  disconnect(): Promise<void> {
    if (!this.#connection.signal.aborted) {
      this.#connection.end();
      this.emit('close');
    }
    return this.disconnectBlocking();
  }

  /** BullMQ calls this when it begins to close or to pause a worker. */
  disconnectBlocking(): Promise<void> {
    this.#connection.isStopping = true;
    this.#fetcher.interrupt();
    return Promise.resolve();
  }

  /** BullMQ calls this when the last job of a paused worker has ended. */
  reconnectBlocking(): Promise<void> {
    this.#connection.isStopping = false;
    return Promise.resolve();
  }

  // Adding jobs

  addJob(job: JobJson, id: string): Promise<string> {
    return this.#producer.addJob(job, id);
  }

  addJobs(...args: Parameters<Producer['addJobs']>): Promise<string[]> {
    return this.#producer.addJobs(...args);
  }

  addFlow(entries: Parameters<IQueueBackend['addFlow']>[0]) {
    return this.#producer.addFlow(entries);
  }

  // The calls of a worker

  waitForJob(seconds: number) {
    return this.#fetcher.waitForJob(seconds);
  }

  moveToActive(token: string) {
    return this.#fetcher.fetch(token);
  }

  async extendLock(id: string, token: string, ms: number): Promise<number> {
    return Number(await this.#fetcher.extendLock(id, token, ms));
  }

  /** Returns the ids of the jobs whose locks are lost. */
  async extendLocks(ids: string[], tokens: string[], ms: number): Promise<string[]> {
    const held = await Promise.all(ids.map((id, i) => this.extendLock(id, tokens[i] ?? '', ms)));
    return ids.filter((_, i) => held[i] === 0);
  }

  moveToCompleted(
    job: FinishRequest['job'],
    result: unknown,
    removal: Removal,
    token: string,
    fetchNext: boolean,
  ) {
    return this.#active.complete({ job, token, fetchNext, removal }, result);
  }

  moveToFailed(
    job: FinishRequest['job'],
    failedReason: string,
    removal: Removal,
    token: string,
    fetchNext: boolean,
    failure?: Failure,
  ) {
    return this.#active.fail({ job, token, fetchNext, removal }, { ...failure, failedReason });
  }

  moveToDelayed(
    id: string,
    from: number,
    delay: number,
    token = '0',
    options: MoveToDelayedOpts = {},
  ) {
    return this.#active.retryLater({ id, token }, { from, delay }, options);
  }

  retryJob(id: string, isFirst: boolean, token = '0', options?: RetryJobOpts): Promise<void> {
    return this.#active.retryNow({ id, token }, isFirst, options?.fieldsToUpdate);
  }

  moveJobFromActiveToWait(id: string, token = '0'): Promise<number> {
    return this.#active.putBack({ id, token });
  }

  moveToWaitingChildren(id: string, token: string, options?: MoveToWaitingChildrenOpts) {
    return this.#active.waitForChildren({ id, token }, options?.child);
  }

  moveStalledJobsToWait(): Promise<string[]> {
    return maintenance.recoverStalledJobs(this.#connection, this.options);
  }

  // Changing one job

  async updateData({ id = '' }: WithId, data: unknown): Promise<void> {
    const json = jsonOf('data', data === undefined ? {} : data);
    await this.#connection.runForJob(id, (queue) => change.changeData(queue, id, json));
  }

  async updateProgress(id: string, progress: JobProgress): Promise<void> {
    const json = jsonOf('progress', progress);
    await this.#connection.runForJob(id, (queue) => change.changeProgress(queue, id, json));
  }

  addLog(id: string, row: string, keep = 0): Promise<number> {
    return addLog(this.#connection, id, row, keep);
  }

  clearLogs(id: string, keep = 0): Promise<void> {
    return clearLogs(this.#connection, id, keep);
  }

  changeDelay(id: string, delay: number): Promise<void> {
    return this.#connection.run((queue) => change.changeDelay(queue, id, delay));
  }

  changePriority(id: string, priority?: number, isFirst?: boolean): Promise<void> {
    return this.#connection.run((queue) => change.changePriority(queue, id, priority, isFirst));
  }

  promote(id: string): Promise<void> {
    return this.#connection.run((queue) => change.promoteById(queue, id));
  }

  retryFinishedJob({ id = '' }: WithId, state: FinishedStatus, options?: RetryOptions) {
    return this.#connection.run((queue) => change.retry(queue, id, state, options), 'work');
  }

  async remove(id: string, withChildren: boolean): Promise<number> {
    return Number(await removeTree(this.#access, id, withChildren));
  }

  removeUnprocessedChildren(id: string): Promise<void> {
    return removeUnprocessedChildren(this.#access, id);
  }

  removeChildDependency(id: string, parentKey?: string): Promise<boolean> {
    return this.#connection.run((queue) => separateFromParent(queue, id, parentKey));
  }

  // Changing many jobs. BullMQ repeats some of these calls until they return the cursor 0. Here, the first call does all the work.

  async promoteJobs(): Promise<number> {
    await sweep(this.#access, 'delayed', change.endDelay);
    return 0;
  }

  async retryFinishedJobs(state: FinishedStatus = 'failed', _count?: number, until = Date.now()) {
    await sweep(this.#access, state, change.reopen, { until });
    return 0;
  }

  drain(withDelayed: boolean): Promise<void> {
    return maintenance.drain(this.#connection, withDelayed);
  }

  cleanJobsByState(state: string, time: number, limit = 0): Promise<string[]> {
    return maintenance.clean(this.#connection, state, time, limit);
  }

  async obliterate({ force }: { force: boolean }): Promise<number> {
    await maintenance.obliterate(this.#connection, force);
    return 0;
  }

  /** The count is always 0, because a job's record and its ticket are written in one transaction. */
  async removeOrphanedJobs(): Promise<number> {
    await maintenance.removeLeftovers(this.#connection);
    return 0;
  }

  /** That key exists only in Redis, where old versions of BullMQ wrote it. */
  removeDeprecatedPriorityKey(): Promise<number> {
    return Promise.resolve(0);
  }

  // Reading jobs

  async getJobData(id: string) {
    return jobs.withData(this.#access, await this.#access.job(id));
  }

  async getState(id: string): Promise<JobState | 'unknown'> {
    return (await this.#access.job(id))?.state ?? 'unknown';
  }

  async isJobInState(state: string, id: string): Promise<boolean> {
    return (await this.getState(id)) === stateNamed(state);
  }

  async isFinished(id: string, withOutcome = false): Promise<number | [number, string]> {
    const [status, outcome] = await jobs.outcomeOf(this.#access, id);
    // Only `waitUntilFinished` asks for the outcome. If there is none yet, it waits for an event.
    if (withOutcome && status === 0) {
      for (const reader of this.#connection.queue.eventReaders) reader.noteWaiter(id);
    }
    return withOutcome ? [status, outcome] : status;
  }

  getJobLogs(id: string, start: number, end: number, isAscending: boolean) {
    return jobs.logOf(this.#access, id, { start, end }, isAscending);
  }

  async getCounts(types: string[], delayedBefore?: number): Promise<number[]> {
    const counts = await jobs.countsOf(this.#access, types);
    if (delayedBefore === undefined || !types.includes('delayed')) return counts;
    const delayed = await jobs.countDelayedBefore(this.#access, delayedBefore);
    return counts.with(types.indexOf('delayed'), delayed);
  }

  getCountsPerPriority(priorities: number[]): Promise<number[]> {
    return Promise.all(priorities.map((one) => jobs.countWithPriority(this.#access, one)));
  }

  async getRanges(types: string[], start = 0, end = 1, isAscending = false) {
    await finishCommittedBatches(this.#access);
    const lists = types.map((type) => jobs.idsOf(this.#access, type, { start, end }, isAscending));
    return (await Promise.all(lists)) as [string][];
  }

  getMetrics(state: FinishedStatus, start = 0, end = -1) {
    return jobs.metricsOf(this.#access, state, { start, end });
  }

  // Reading the children of a job

  async getDependencyCounts(id: string, links: string[]): Promise<number[]> {
    await finishCommittedBatches(this.#access);
    return Promise.all(links.map((link) => children.countChildren(this.#access, id, link as Link)));
  }

  async getDependencies(id: string, options: DependenciesOpts) {
    await finishCommittedBatches(this.#access);
    return children.dependenciesOf(this.#access, id, options);
  }

  async getProcessedChildrenValues(id: string) {
    return children.outcomesOf(await children.childrenOf(this.#access, id, 'processed'));
  }

  async getIgnoredChildrenFailures(id: string) {
    return children.outcomesOf(await children.childrenOf(this.#access, id, 'ignored'));
  }

  /** @param key BullMQ's key of a job, followed by `:processed` or `:dependencies` */
  paginate(key: string, range: Range) {
    const id = key.slice(this.toKey('').length, key.lastIndexOf(':'));
    const link = key.endsWith(':processed') ? 'processed' : 'unprocessed';
    return children.pageOfChildren(this.#access, id, link, range);
  }

  // Job schedulers

  addJobScheduler(
    id: string,
    next: number,
    data: string,
    opts: JobsOptions,
    repeat: RepeatableOptions,
    jobOptions: JobsOptions,
  ): Promise<[string, number]> {
    return this.#producer.upsertScheduler({ id, next, data, opts, repeat }, jobOptions);
  }

  updateJobSchedulerNextMillis(
    id: string,
    next: number,
    _data: string,
    jobOptions: JobsOptions,
    startedJobId?: string,
  ): Promise<string | null> {
    // If this call fails, BullMQ does not run the started job, which then stalls.
    return this.#connection.runForJob(undefined, (queue) =>
      advanceScheduler(queue, { id, next }, startedJobId, jobOptions),
    );
  }

  /** Returns 0 if the scheduler existed, and 1 if not. */
  removeJobScheduler(id: string): Promise<number> {
    return this.#connection.run((queue) => Number(!removeScheduler(queue, id)));
  }

  async getJobScheduler(id: string): Promise<[string[] | null, string | null]> {
    const scheduler = await schedulers.read(this.#access, id);
    if (scheduler === undefined) return [null, null];
    return [Object.entries(schedulers.fieldsOf(scheduler)).flat(), String(scheduler.next)];
  }

  async isJobScheduler(id: string): Promise<boolean> {
    return (await schedulers.read(this.#access, id)) !== undefined;
  }

  async getJobSchedulerData(id: string) {
    return schedulers.fieldsOf(await schedulers.read(this.#access, id));
  }

  getJobSchedulersRange(start: number, end: number, isAscending: boolean) {
    return schedulers.idsAndTimes(this.#access, { start, end }, isAscending);
  }

  getJobSchedulersCount(): Promise<number> {
    return this.#access.count(this.#access.keys.key('schedule'));
  }

  // Deduplication

  getDeduplicationJobId(id: string): Promise<string | null> {
    return this.#access.run((queue) => holderOf(queue, id)?.jobId ?? null);
  }

  removeDeduplicationKey(id: string, jobId: string): Promise<number> {
    return this.#connection.run((queue) => Number(release(queue, id, jobId)));
  }

  deleteDeduplicationKey(id: string): Promise<number> {
    return this.#connection.run((queue) => Number(release(queue, id)));
  }

  // The settings and limits of the queue

  pause(isPaused: boolean): Promise<void> {
    return this.#connection.run((queue) => setPaused(queue, isPaused));
  }

  setQueueMeta(values: Record<string, string | number>): Promise<number> {
    return this.#connection.run((queue) => changeMeta(queue, values));
  }

  removeQueueMetaFields(fields: string[]): Promise<number> {
    const changes = Object.fromEntries(fields.map((field) => [field, undefined]));
    return this.#connection.run((queue) => changeMeta(queue, changes));
  }

  getQueueMeta(): Promise<Record<string, string>> {
    return metaOf(this.#access);
  }

  async getQueueMetaField(field: string): Promise<string | null> {
    return (await metaOf(this.#access))[field] ?? null;
  }

  async getQueueMetaFields(fields: string[]): Promise<(string | null)[]> {
    const meta = await metaOf(this.#access);
    return fields.map((field) => meta[field] ?? null);
  }

  async hasQueueMetaField(field: string): Promise<boolean> {
    return (await this.getQueueMetaField(field)) !== null;
  }

  isMaxed(): Promise<boolean> {
    return this.#access.run((queue) => limits.isMaxed(queue, queue.meta()));
  }

  setRateLimit(ms: number): Promise<void> {
    return this.#connection.run((queue) => limits.limitFor(queue, ms));
  }

  removeRateLimitKey(): Promise<number> {
    return this.#connection.run((queue) => Number(limits.endLimit(queue)));
  }

  getRateLimitTtl(max = 0): Promise<number> {
    return this.#access.run((queue) =>
      limits.limitedMs(queue, max || limits.rateLimitOf(queue.meta())?.max),
    );
  }

  async getClientList(): Promise<string[]> {
    return [await clientListOf(this.#access)];
  }

  // Events

  /** QueueEvents calls this when it starts. */
  setName(name: string): Promise<void> {
    return this.#connection.startEvents(name);
  }

  async readEvents(after: string): Promise<StreamReadRaw> {
    const events = await this.#connection.readEvents(after);
    return events && [[this.toKey('events'), events]];
  }

  publishEvent(fields: Record<string, string | number>, maxEvents: number): Promise<string> {
    return this.#producer.publishEvent(fields, maxEvents);
  }

  trimEvents(maxLength: number): Promise<number> {
    return trimEvents(this.#access, maxLength);
  }
}

import type { QuorateError } from '@quorate/client';
import { checkContent, checkJson, isObject, isRefusal, kindOf } from '@quorate/client/internals';
import type { JobJson, JobProgress, JobsOptions, JobState, ParentKeys } from 'bullmq';
import { escapedName } from './layout.js';

/** The fields of a job that its producer sets. Data, results and stack traces are JSON text, as in BullMQ's interface. */
export interface NewJob {
  id: string;
  name: string;
  data: string;
  opts: JobsOptions;
  timestamp: number;
  parent?: ParentKeys | undefined;
  repeatJobKey?: string | undefined;
}

/** The value of `jobs/ID`. A numeric field that is missing counts as 0. */
export interface JobRecord extends Omit<NewJob, 'data'> {
  state: JobState;
  /** The part of the ticket's key that sorts the job among the other jobs of its state. */
  place: string;
  /** Missing if the data has its own key. */
  data?: string | undefined;
  delay?: number | undefined;
  priority?: number | undefined;
  progress?: JobProgress;
  attemptsMade?: number;
  attemptsStarted?: number;
  stalledCounter?: number;
  /** While the job is active, this is the lock token of the worker that has claimed it. */
  token?: string;
  processedBy?: string | undefined;
  processedOn?: number;
  finishedOn?: number;
  returnvalue?: string;
  failedReason?: string | undefined;
  stacktrace?: string | undefined;
  /** If this is set, the next worker that claims the job fails it with this reason, and does not run it. */
  deferredFailure?: string;
  /** The name of the folder with the job's log and its links to children. A later job with the same id gets another folder. */
  folder?: string;
  /** The numbers of the oldest stored row of the log, and of the next row to be written. */
  logRows?: [first: number, next: number];
  hasChildren?: true;
  failedChildren?: number;
}

export interface JobAddress {
  readonly queue: string;
  readonly id: string;
}

/** The value of a link, which is the key that connects a parent job with one child. */
export interface Child extends JobAddress {
  /** The result as JSON, or the reason of the failure. */
  readonly outcome?: string | undefined;
}

/** A new record is padded with this many spaces. Workers replace them by their fields, so a job can also finish in a full store. */
export const spareBytes = 256;

/** An id of this size still fits into a key together with the names of two queues. */
const maxIdBytes = 512;
/** A result is stored up to three times in one transaction: in the record, in an event, and for the parent. */
const maxBytes = {
  'name with the options': 32_000,
  data: 1_000_000,
  result: 500_000,
  progress: 250_000,
};

/** @throws QuorateError `payload-too-large` */
function checkSize(part: keyof typeof maxBytes, value: unknown): void {
  checkContent(`job's ${part}`, JSON.stringify(value ?? null), maxBytes[part]);
}

/** @throws QuorateError `payload-too-large` */
export function checkNewJob({ id, name, opts, data, parent }: NewJob): void {
  for (const part of [id, parent?.id, opts.deduplication?.id] as (string | number | undefined)[]) {
    if (part) checkContent('id', String(part), maxIdBytes);
  }
  if (parent) escapedName(parent.queueKey);
  checkSize('name with the options', [name, opts]);
  checkSize('data', data);
  // Redis also rejects an option such as `attempts: Infinity`.
  const [removeOnComplete, removeOnFail] = [opts.removeOnComplete, opts.removeOnFail].map(
    storedRetention,
  );
  checkJson({ ...opts, removeOnComplete, removeOnFail });
}

/** JSON stores Infinity as null, which in a retention means no limit too. */
function storedRetention(option: unknown): unknown {
  if (!isObject(option)) return option === Infinity ? null : option;
  return Object.fromEntries(
    Object.entries(option).map(([name, value]) => [name, storedRetention(value)]),
  );
}

/** @throws QuorateError `payload-too-large` */
export function jsonOf(part: 'data' | 'progress' | 'result', value: unknown): string {
  const json = (JSON.stringify(value) as string | undefined) ?? 'null';
  checkSize(part, json);
  return json;
}

/** Whether this backend, the store or a proxy has refused a change for its size. The change was not applied. */
export function isTooLarge(error: unknown): error is QuorateError {
  return kindOf(error) === 'too-large' && isRefusal(error);
}

/** Accepts a number as text, for example from an environment variable, because BullMQ on Redis accepts that too. */
export function numberOf(option: number | string): number {
  return Number(option);
}

export function isFinished({ state }: JobRecord): boolean {
  return state === 'completed' || state === 'failed';
}

export function keyOfParent({ parent }: Pick<NewJob, 'parent'>): string | undefined {
  return parent && `${parent.queueKey}:${parent.id ?? ''}`;
}

export function jobJsonOf(job: JobRecord, data: string): JobJson {
  // BullMQ's type demands a result and a reason, which only finished jobs have.
  return {
    id: job.id,
    name: job.name,
    data,
    opts: job.opts,
    timestamp: job.timestamp,
    delay: job.delay ?? 0,
    priority: job.priority ?? 0,
    progress: job.progress ?? 0,
    attemptsMade: job.attemptsMade ?? 0,
    attemptsStarted: job.attemptsStarted ?? 0,
    stalledCounter: job.stalledCounter ?? 0,
    processedBy: job.processedBy,
    processedOn: job.processedOn,
    finishedOn: job.finishedOn,
    returnvalue: job.returnvalue,
    failedReason: job.failedReason,
    stacktrace: job.stacktrace,
    deferredFailure: job.deferredFailure,
    parent: job.parent,
    parentKey: keyOfParent(job),
    repeatJobKey: job.repeatJobKey,
    deduplicationId: job.opts.deduplication?.id,
  } as JobJson;
}

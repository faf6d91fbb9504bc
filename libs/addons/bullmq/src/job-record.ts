import { checkContent } from '@quorate/client/internals';
import type { JobJson, JobProgress, JobsOptions, JobState, ParentKeys } from 'bullmq';
import { escapedName } from './layout.js';

/** What a producer says about a job. Data, results and stack traces are JSON text, as in BullMQ's interface. */
export interface NewJob {
  id: string;
  name: string;
  data: string;
  opts: JobsOptions;
  timestamp: number;
  parent?: ParentKeys | undefined;
  repeatJobKey?: string | undefined;
}

/** The value of `jobs/ID`. A missing number is 0. */
export interface JobRecord extends Omit<NewJob, 'data'> {
  state: JobState;
  /** The part of the ticket by which it is sorted. */
  place: string;
  /** Missing if the data has its own key. */
  data?: string | undefined;
  delay?: number | undefined;
  priority?: number | undefined;
  progress?: JobProgress;
  attemptsMade?: number;
  attemptsStarted?: number;
  stalledCounter?: number;
  /** Of the worker that has the active job. */
  token?: string;
  processedBy?: string | undefined;
  processedOn?: number;
  finishedOn?: number;
  returnvalue?: string;
  failedReason?: string | undefined;
  stacktrace?: string | undefined;
  /** The worker that gets the job fails it with this reason. */
  deferredFailure?: string;
  /** The folder of logs and links. A later job with the same id has another folder. */
  folder?: string;
  /** The number of the first row of the log, and that of the next row. */
  logRows?: [first: number, next: number];
  hasChildren?: true;
  failedChildren?: number;
}

export interface JobAddress {
  readonly queue: string;
  readonly id: string;
}

/** The value of a link to a child. */
export interface Child extends JobAddress {
  /** The result as JSON, or the reason of the failure. */
  readonly outcome?: string | undefined;
}

/** A new record ends with so many spaces. They pay for what workers add to the record, so jobs also finish in a full store. */
export const spareBytes = 256;

/** A key has room for an id and the names of two queues. */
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
export function checkSizes({ id, name, opts, data, parent }: NewJob): void {
  for (const part of [id, parent?.id, opts.deduplication?.id] as (string | number | undefined)[]) {
    if (part) checkContent('id', String(part), maxIdBytes);
  }
  if (parent) escapedName(parent.queueKey);
  checkSize('name with the options', [name, opts]);
  checkSize('data', data);
}

/** @throws QuorateError `payload-too-large` */
export function jsonOf(part: 'data' | 'progress' | 'result', value: unknown): string {
  const json = (JSON.stringify(value) as string | undefined) ?? 'null';
  checkSize(part, json);
  return json;
}

/** With Redis, an option also works as text, for example from an environment variable. */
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

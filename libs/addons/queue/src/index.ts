export type { AddResult } from './additions.js';
export type { AddOptions, Job, JobHandler, JobResult, WorkOptions } from './options.js';
export { type FailedJob, type JobCounts, type Queue, queue } from './queue.js';
export type { JobState, StoredJob } from './stored-jobs.js';

// What the dashboard and the command line need. It runs in browsers, and does not load BullMQ.

export { type JobState, jobStates } from '../queue/stored-jobs.js';
export type { QueueAddress } from './keys.js';
export { type JobChange, type ListedJob, ManagedQueue } from './managed-queue.js';
export { dueForMs, type QueueRow, readRows } from './rows.js';
export { findQueues, readablePrefixes } from './search.js';

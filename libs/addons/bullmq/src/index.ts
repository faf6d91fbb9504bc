import type { Client } from '@quorate/client';
import { checkClient, checkNames, checkPeers, must } from '@quorate/client/internals';
import * as bullmq from 'bullmq';
import { checkAssumptions } from './assumptions.js';
import { Backend } from './backend/backend.js';
import { roleOf } from './backend/role.js';
import { OpenQueues } from './open-queues.js';
import { guardSandboxes } from './sandbox-guard.js';

const queuesOfClients = new WeakMap<Client, OpenQueues>();

/** The options of `createBackend`. */
export interface BackendOptions {
  /**
   * Workers keep space free for new jobs. Above three quarters of a prefix limit or seven eighths
   * of the storage quota, each removes the oldest finished jobs of its own queue that have a count
   * or an age in `removeOnComplete` or `removeOnFail`, whatever else uses the space. The id of a
   * removed job can run again. Default: false, so no job is removed early, and a full queue reports
   * an error until `clean` frees it.
   *
   * Set it in every process that runs workers. Producers do not need it. Queues do not lose jobs
   * evenly: one can lose all its finished jobs while another still has some.
   *
   * `add` can still fail, or a job wait for space, in these cases:
   * - The space holds unfinished jobs, finished jobs without a count or an age, or other keys.
   * - The finished jobs belong to a queue that has no open worker with this option.
   * - One job, bulk or flow needs more than the free eighth, or a result needs more than the free
   *   space plus its own queue's removable jobs. Raise the limit.
   * - A burst fills the free eighth before the workers have removed enough, or a worker has only
   *   just started. Retry the `add`.
   * - Usage exceeds the limit or the quota. No job is removed then, in case the limit is a mistake.
   *   But a limit that is only slightly too low, or a lowered quota, can still cost finished jobs.
   */
  readonly removeJobsWhenFull?: boolean | undefined;
}

/**
 * Lets BullMQ keep its queues in Quorate, below `bullmq/`. Pass the result to BullMQ's
 * `setDefaultBackendFactory`. The option `connection` is then ignored. Close workers and queues
 * before the client. If your token is scoped to `shop/`, pass `db.withPrefix('shop/')`. With a
 * BullMQ that is newer than the tested version, this function checks the parts of BullMQ that it
 * relies on, and warns if they differ.
 *
 * A `connection` with a Redis database other than 0 needs a `prefix`. One client also cannot open a
 * queue with two connections that differ in their Redis server or database, because they would
 * share their jobs. Give each its own `prefix`. `connection: {}` matches any other.
 *
 * Besides those in the manual, there are these differences from Redis:
 * - Calls from different processes can conflict, for example on a job's progress, a rate limiter or
 *   a large `addBulk`. Such a call takes up to about ten round trips. In a full store, a distant
 *   worker may get no jobs, and a producer's call can fail with `contended` after the client's
 *   `timeoutMs`.
 * - With a rate limiter or global concurrency, workers take turns, and each claims the first
 *   waiting job that it knows of. A distant worker then gets jobs too, but slows down the others.
 *   If a rate limit allows only a few jobs per period, a nearby worker can use them all.
 * - Counts, lists, `drain` and `obliterate` wait for the last part of a large bulk or flow, even
 *   beyond `timeoutMs`.
 * - The limits in `removeOnComplete` and `removeOnFail` can briefly be exceeded by a tenth.
 *   `{ age, limit }` removes the oldest jobs first, and `obliterate` also ends a rate limit.
 * - The events of one removal may arrive in a different order, and a released parent always gets
 *   `waiting`.
 * - A stalled job is detected by the first check after its lock has expired. Until then, its worker
 *   can still finish it.
 * - Event ids are not timestamps. An event above 512 bytes counts as several towards `maxLen`.
 * - A job option that JSON would change, such as `attempts: Infinity`, `NaN` or a scheduler's
 *   `limit: Infinity`, is rejected. `Infinity` in `removeOnComplete` or `removeOnFail` keeps the
 *   jobs.
 * - A scheduler's next job survives `drain`, and an upsert replaces that job even in a paused
 *   queue. A lower worker `concurrency` reduces skipped runs.
 * - `waitUntilReady` also resolves if the store rejects the request, or when you close the queue or
 *   the client. On a `FlowProducer`, it resolves immediately.
 * - A failure reason is truncated to 16,000 characters, and replaced if a proxy rejects it with
 *   403. A log row is truncated to the same length if the store (above about 1 MB) or a proxy
 *   rejects it. Old stack traces are dropped when their total exceeds 32,000 characters.
 */
export function createBackend(db: Client, settings: BackendOptions = {}): bullmq.BackendFactory {
  must(
    'setDefaultBackendFactory' in bullmq,
    'Quorate needs BullMQ 6.2 or later, but an older version is installed, which works only with Redis. Install bullmq@6.',
  );
  checkClient('createBackend', db);
  checkNames('createBackend', settings, ['removeJobsWhenFull']);
  const { removeJobsWhenFull = false } = settings;
  must(
    typeof removeJobsWhenFull === 'boolean',
    `The option removeJobsWhenFull must be true or false, but its type is ${typeof removeJobsWhenFull}.`,
  );
  checkPeers('bullmq');
  checkAssumptions();
  const queues = queuesOfClients.getOrInsertComputed(db, () => new OpenQueues(db));
  return (name, options, flags) => {
    const role = roleOf(name, flags);
    if (role === 'worker') guardSandboxes(options);
    return new Backend(queues, name, options, role, removeJobsWhenFull);
  };
}

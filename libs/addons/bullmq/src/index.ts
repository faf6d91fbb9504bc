import type { Client } from '@quorate/client';
import { checkNames, checkPeers, isObject, must } from '@quorate/client/internals';
import * as bullmq from 'bullmq';
import { checkAssumptions } from './assumptions.js';
import { Backend } from './backend/backend.js';
import { roleOf } from './backend/role.js';
import { OpenQueues } from './open-queues.js';
import { warnIfSandboxed } from './sandbox-warning.js';

const queuesOfClients = new WeakMap<Client, OpenQueues>();

/** The options of `createBackend`. */
export interface BackendOptions {
  /**
   * Workers keep space free for new jobs. Above three quarters of a prefix limit or seven eighths of the storage quota, each removes
   * the oldest finished jobs of its own queue that have a count or an age in `removeOnComplete` or `removeOnFail`, whatever else
   * uses the space. The id of a removed job can run again.
   * Default: false, so no job is removed early, and a full queue reports an error until `clean` frees it.
   */
  readonly removeJobsWhenFull?: boolean | undefined;
}

/**
 * Lets BullMQ keep its queues in Quorate, below `bullmq/`. Pass the result to BullMQ's `setDefaultBackendFactory`. The option
 * `connection` is then ignored. Close workers and queues before the client.
 */
export function createBackend(db: Client, settings: BackendOptions = {}): bullmq.BackendFactory {
  must(
    'setDefaultBackendFactory' in bullmq,
    'Quorate needs BullMQ 6.2 or later, but an older version is installed, which works only with Redis. Install bullmq@6.',
  );
  must(
    isObject(db) && 'txn' in db,
    'Pass a client to createBackend: the result of connect, or the db of an embedded node.',
  );
  checkNames('createBackend', settings, ['removeJobsWhenFull']);
  const { removeJobsWhenFull = false } = settings;
  must(
    typeof removeJobsWhenFull === 'boolean',
    `The option removeJobsWhenFull must be true or false, but its type is ${typeof removeJobsWhenFull}.`,
  );
  checkPeers('bullmq');
  checkAssumptions();
  const queues = queuesOfClients.get(db) ?? new OpenQueues(db);
  queuesOfClients.set(db, queues);
  return function (this: unknown, name, options, flags) {
    warnIfSandboxed(this);
    return new Backend(queues, name, options, roleOf(name, flags), removeJobsWhenFull);
  };
}

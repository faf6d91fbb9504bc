import { randomUUID } from 'node:crypto';
import { resolve } from 'node:path';
import { checkOptions, type OptionNames } from '../../check-options.js';
import { logParts } from '../disk-stores.js';
import { diskFiles } from '../files/disk-files.js';
import type { RecoveryPlan } from './plan.js';
import {
  recoverOn,
  type RecoverOptions,
  type RecoveryOptions,
  type RecoveryRecord,
  withVolume,
} from './recover-on.js';

/** `planRecovery` accepts them all, so that one object serves both calls. */
const recoverOptions: OptionNames<RecoverOptions> = {
  id: true,
  dir: true,
  snapshots: true,
  reason: true,
  attributes: true,
  address: true,
  fallbackAddress: true,
};

/**
 * Returns the state from which `recoverVolume` would start. Changes the volume no more than a normal start of the
 * node does.
 * @throws StorageError like `recoverVolume`
 */
export async function planRecovery(options: RecoveryOptions): Promise<RecoveryPlan> {
  checkOptions('planRecovery', options, recoverOptions);
  return withVolume(onDisk(options), options, ({ plan }) => Promise.resolve(plan));
}

/**
 * Turns a node into a new cluster of one node, after its cluster has permanently lost a majority of its voters. Use
 * it only if that is certain: if the other nodes still run, the two clusters diverge.
 *
 * - All entries in this node's log take effect, even those that were never committed. Committed entries that this
 *   node never received are lost. So choose the node whose plan has the last entry with the highest term and,
 *   among equal terms, the highest index (paper §5.4.1).
 * - The node gets a new cluster id, so members of the old cluster are rejected. To return, they must be emptied and
 *   joined again.
 * - At its next start, the node waits 3 seconds, and does not serve if its old cluster contacts it
 *   with a leader. Otherwise it takes over: old members that reach it afterwards stop serving.
 * - At that start, a node with a snapshot store continues far above all indexes of the old cluster.
 * - The file `recoveries.jsonl` in the volume and a note in the configuration entry record the recovery.
 *
 * An interrupted recovery does no harm: the node cannot elect a leader until the recovery is repeated.
 * @throws StorageError `in-use` while the node runs, `foreign` for another node's volume, `corrupt`, `full`, or
 *   `failed`, also when there is nothing to recover
 */
export async function recoverVolume(options: RecoverOptions): Promise<RecoveryRecord> {
  checkOptions('recoverVolume', options, recoverOptions);
  return recoverOn(onDisk(options), options, {
    at: new Date().toISOString(),
    clusterId: randomUUID(),
  });
}

function onDisk({ dir }: RecoveryOptions) {
  return logParts(resolve(dir), diskFiles);
}

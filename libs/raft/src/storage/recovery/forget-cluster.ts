import { resolve } from 'node:path';
import { checkOptions, type OptionNames } from '../../check-options.js';
import type { NodeId } from '../../core/entry.js';
import { StorageError } from '../../errors.js';
import { diskFiles } from '../files/disk-files.js';
import { attempt } from '../storage-fault.js';
import { checkOwner, readIdentity } from '../volume/identity.js';
import { lockVolume } from '../volume/lock.js';
import { noNotes, readNotes, writeNotes } from '../volume/notes.js';

/** A node that must not be running, and the cluster that claims it. */
export interface ForgetOptions {
  /** The volume's directory, as it was given to `fileLog`. */
  readonly dir: string;
  readonly id: NodeId;
  /** The id of the other cluster, from the node's message. */
  readonly clusterId: string;
}

/**
 * Makes a node forget that another cluster claims it as a member. While such a claim is stored, the node neither serves requests nor
 * creates a cluster. Use this function when the other cluster is permanently gone, or has stopped
 * serving too. If it still serves, it claims the node again. The node's data does not change.
 * @returns the ids of the clusters that still claim the node
 * @throws StorageError `in-use` while the node runs, `foreign` for another node's volume, `corrupt`, `full`, or `failed`. The code is
 * also `failed` if the given cluster does not claim the node.
 */
export async function forgetCluster(options: ForgetOptions): Promise<readonly string[]> {
  const known: OptionNames<ForgetOptions> = { dir: true, id: true, clusterId: true };
  checkOptions('forgetCluster', options, known);
  const { id, clusterId } = options;
  const dir = resolve(options.dir);
  const identity = await readIdentity(diskFiles, dir);
  if (identity === null) throw new StorageError('failed', `${dir} contains no volume`);
  checkOwner(identity, id, `volume ${dir}`);
  const lock = await attempt(`cannot lock volume ${dir}`, lockVolume(diskFiles, dir));
  try {
    const notes = (await readNotes(diskFiles, dir)) ?? noNotes;
    const claimants = notes.claimants.filter((claimant) => claimant.clusterId !== clusterId);
    const others = [...new Set(claimants.map((claimant) => claimant.clusterId))];
    if (claimants.length === notes.claimants.length) {
      throw new StorageError(
        'failed',
        `the cluster ${clusterId} does not claim ${id}. Nothing was changed. Clusters that claim it: ${others.join(', ') || 'none'}.`,
      );
    }
    const isSuccessor = notes.claimants.some(
      (claimant) => claimant.clusterId === clusterId && claimant.kind === 'successor',
    );
    const forgotten = isSuccessor && { forgottenSuccessor: clusterId };
    await writeNotes(diskFiles, dir, { ...notes, claimants, ...forgotten });
    return others;
  } finally {
    // A lock that remains is replaced when this process has ended.
    await lock.release().catch(() => undefined);
  }
}

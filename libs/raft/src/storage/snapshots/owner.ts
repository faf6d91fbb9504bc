import { StorageError } from '../../errors.js';
import type { VolumeFiles } from '../files/volume-files.js';
import type { VolumeIdentity } from '../log-store.js';
import { missing } from '../storage-fault.js';
import { checkOwner, identityPath, readIdentity, writeIdentity } from '../volume/identity.js';

/**
 * Checks that the snapshots belong to this volume, whose log continues after them. The file `identity.json`
 * beside them records the volume, because the snapshot files are the same on every node. A directory
 * without snapshots is assigned to this volume.
 * @throws StorageError `foreign`
 */
export async function checkSnapshotOwner(
  { dir, files }: { readonly dir: string; readonly files: VolumeFiles },
  volume: VolumeIdentity,
  snapshots: readonly string[],
): Promise<void> {
  const owner = await readIdentity(files, dir);
  if (owner === null) {
    if (snapshots.length > 0) throw missing(identityPath(dir), `${dir} holds snapshots`);
    // The volume's own identity.json records the cluster.
    await writeIdentity(files, dir, { ...volume, clusterId: null });
    return;
  }
  const place = `the snapshot directory ${dir}`;
  checkOwner(owner, volume.nodeId, place);
  if (owner.incarnation === volume.incarnation) return;
  throw new StorageError(
    'foreign',
    `${place} belongs to volume ${owner.incarnation} of node ${owner.nodeId}, this is volume ` +
      `${volume.incarnation}. After the log of a node was emptied, empty its snapshot directory too.`,
  );
}

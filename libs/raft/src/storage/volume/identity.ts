import type { LogIndex } from '../../core/entry.js';
import { crc32, join } from '../../platform.js';
import { StorageError } from '../../errors.js';
import { removeIfThere } from '../files/if-there.js';
import type { VolumeIdentity } from '../log-store.js';
import { attempt } from '../storage-fault.js';
import { readChecked } from '../files/checked-file.js';
import { replaceFile, unfinishedPath } from '../files/replace-file.js';
import type { VolumeFiles } from '../files/volume-files.js';

/**
 * The file `identity.json` records the node and the cluster that the volume belongs to. It is replaced by a
 * rename, so it is never incomplete. It is created last, so a directory without it is not a volume yet.
 */
export function identityPath(dir: string): string {
  return join(dir, 'identity.json');
}

/** null when the volume is new. @throws StorageError `corrupt` */
export function readIdentity(files: VolumeFiles, dir: string): Promise<VolumeIdentity | null> {
  return readChecked(files, identityPath(dir), parse);
}

/** Durable when it resolves. */
export async function writeIdentity(
  files: VolumeFiles,
  dir: string,
  identity: VolumeIdentity,
): Promise<void> {
  const path = identityPath(dir);
  await attempt(`cannot write ${path}`, replaceFile(files, path, Buffer.from(format(identity))));
}

/** Removes the incomplete file that a crash during `writeIdentity` left. */
export async function removeUnfinishedIdentity(files: VolumeFiles, dir: string): Promise<void> {
  await removeIfThere(files, unfinishedPath(identityPath(dir)));
}

/** @throws StorageError `foreign` when the volume belongs to another node */
export function checkOwner(identity: VolumeIdentity, nodeId: string, place: string): void {
  if (identity.nodeId === nodeId) return;
  throw new StorageError(
    'foreign',
    `${place} belongs to node ${identity.nodeId}, this is node ${nodeId}. ` +
      'Correct the node id or the path. If both are correct, give this node an empty directory of its own.',
  );
}

/**
 * The identity with this cluster id.
 * @param lastIndex of the log
 * @throws StorageError `foreign` when the log has entries of another cluster
 */
export function adopted(
  identity: VolumeIdentity,
  clusterId: string,
  lastIndex: LogIndex,
  place: string,
): VolumeIdentity {
  if (identity.clusterId !== null && identity.clusterId !== clusterId && lastIndex > 0) {
    throw new StorageError(
      'foreign',
      `${place} belongs to cluster ${identity.clusterId} and cannot join cluster ${clusterId}. ` +
        'To use the node in another cluster, give it a new volume. Keep this volume if its data is still needed.',
    );
  }
  return { ...identity, clusterId };
}

function format({ nodeId, incarnation, clusterId }: VolumeIdentity): string {
  const identity = { nodeId, incarnation, clusterId };
  const checksum = crc32(JSON.stringify(identity));
  return `${JSON.stringify({ ...identity, checksum }, null, 2)}\n`;
}

/** Accepts only the exact text that `format` writes, so every changed byte is detected. */
function parse(text: string): VolumeIdentity | null {
  let value: unknown;
  try {
    value = JSON.parse(text);
  } catch {
    return null;
  }
  if (!isIdentity(value)) return null;
  const { nodeId, incarnation, clusterId } = value;
  const identity = { nodeId, incarnation, clusterId };
  return format(identity) === text ? identity : null;
}

function isIdentity(value: unknown): value is VolumeIdentity {
  return (
    typeof value === 'object' &&
    value !== null &&
    'nodeId' in value &&
    typeof value.nodeId === 'string' &&
    'incarnation' in value &&
    typeof value.incarnation === 'string' &&
    'clusterId' in value &&
    (value.clusterId === null || typeof value.clusterId === 'string')
  );
}

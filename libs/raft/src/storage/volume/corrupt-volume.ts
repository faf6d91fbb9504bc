// The way out of a corrupt volume: commands that move its files aside, and the sign of that move.
import { basename, join } from '../../platform.js';
import { StorageError } from '../../errors.js';
import { closeFailed } from '../files/close-failed.js';
import type { VolumeFiles } from '../files/volume-files.js';
import { snapshotFileName, snapshotsAmong } from '../snapshots/names.js';
import { SnapshotReader } from '../snapshots/snapshot-reader.js';
import { moveCommand, restoreCommand } from './repair-commands.js';

const logContents = ['identity.json', 'notes.json', 'log'];
const asidePrefix = 'corrupt-';

export function isCorruption(error: unknown): error is StorageError {
  return error instanceof StorageError && error.code === 'corrupt';
}

/**
 * A pattern for the directories into which the repair commands have moved this volume's files;
 * undefined if there is none.
 */
export async function formerDataIn(files: VolumeFiles, dir: string): Promise<string | undefined> {
  const isAside = (await files.list(dir)).some((name) => name.startsWith(asidePrefix));
  return isAside ? join(dir, `${asidePrefix}*`) : undefined;
}

/** A volume whose start has found corruption. */
export interface CorruptVolume {
  readonly id: string;
  readonly dir: string;
  /** null for a node without snapshots. */
  readonly snapshotsDir: string | null;
}

/** The next step for the operator. None of its commands deletes data. */
export async function repairSteps(
  files: VolumeFiles,
  { id, dir, snapshotsDir }: CorruptVolume,
): Promise<string> {
  // The folder is inside the volume, because a mount point cannot be renamed, and its parent may be
  // read-only.
  const aside = join(dir, `${asidePrefix}${Date.now()}`);
  const moveAside = (paths: string[]) => `\`${moveCommand(paths, aside)}\``;
  const present = await files.list(dir);
  const contents = logContents
    .filter((name) => present.includes(name))
    .map((name) => join(dir, name));
  const stored = snapshotsDir === null ? null : await files.list(snapshotsDir).catch(() => null);
  if (snapshotsDir !== null && stored !== null) contents.push(snapshotsDir);
  const move = `Keep the node stopped, and move the files aside with ${moveAside(contents)}.`;

  const [newest] = snapshotsAmong(stored ?? [], 'snapshot');
  if (snapshotsDir === null || newest === undefined) {
    return `${move} This volume has no snapshot to restore.`;
  }
  const name = snapshotFileName(newest, 'snapshot');
  const snapshot = join(snapshotsDir, name);
  const index = await lastIndexOf(files, snapshot);
  if (index === null) {
    return `But first move only the corrupt snapshot aside with ${moveAside([snapshot])}, and start the node: if its log still has those entries, nothing is lost.`;
  }
  const source = join(aside, basename(snapshotsDir), name);
  // The command knows only the usual place of the snapshots.
  const restore =
    snapshotsDir === join(dir, 'snapshots')
      ? `run \`${restoreCommand(id, dir, source)}\``
      : `pass ${source} to RaftNode.restore`;
  return (
    `${move} Only if no member or backup has newer data, ${restore}. ` +
    `That restores this volume's intact snapshot, up to entry ${index}, without any later write.`
  );
}

/** null if the snapshot is corrupt. */
async function lastIndexOf(files: VolumeFiles, path: string): Promise<number | null> {
  const file = await files.openToRead(path);
  try {
    return (await new SnapshotReader(file, path, '').check()).index;
  } catch (error) {
    if (isCorruption(error)) return null;
    throw error;
  } finally {
    await closeFailed(file);
  }
}

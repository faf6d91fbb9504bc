import { createReadStream, existsSync } from 'node:fs';
import { readdir } from 'node:fs/promises';
import { join, relative, resolve } from 'node:path';
import { moveIntoNewFolder, shellWord, withVariables } from '@quorate/contract';
import { RaftError, readBackup, StorageError } from '@quorate/raft';
import { snapshotFileName, snapshotsAmong } from '@quorate/raft/internals';
import type { Config } from '../config/config.js';
import { snapshotsIn } from './raft-options.js';

const volumeContents = ['identity.json', 'notes.json', 'log', 'snapshots'];
const asidePrefix = 'corrupt-';
const discard = { write: () => undefined, finish: () => undefined };

/** Adds repair commands to the error about a corrupt volume. None of them deletes data. Returns other errors unchanged. */
export async function withRepairSteps(error: unknown, config: Config): Promise<unknown> {
  if (!isCorruption(error)) return error;
  // If the volume cannot be read, the error's general advice has to do.
  const steps = await repairSteps(config).catch(() => null);
  return steps === null ? error : new StorageError('corrupt', `${error.message} ${steps}`, error);
}

async function repairSteps({ id, volumeDir }: Config): Promise<string> {
  const dir = resolve(volumeDir);
  // Inside the volume, because a mount point cannot be renamed, and its parent may be read-only.
  const aside = join(dir, `${asidePrefix}${Date.now()}`);
  const moveAside = (paths: string[]) => `\`${moveIntoNewFolder(paths, aside)}\``;
  const contents = volumeContents.map((name) => join(dir, name)).filter((path) => existsSync(path));
  const move = `Keep the node stopped, and move the files aside with ${moveAside(contents)}.`;

  const snapshot = await newestSnapshot(snapshotsIn(dir));
  if (snapshot === null) return `${move} This volume has no snapshot to restore.`;
  const index = await lastIndexOf(snapshot);
  if (index === null) {
    return `But first move only the corrupt snapshot aside with ${moveAside([snapshot])}, and start the node: if its log still has those entries, nothing is lost.`;
  }
  const source = shellWord(join(aside, relative(dir, snapshot)));
  return (
    `${move} Only if no member or backup has newer data, run ` +
    `\`${withVariables({ RAFT_NODE_ID: id, RAFT_VOLUME_DIR: dir }, `quorate restore ${source}`)}\`. ` +
    `That restores this volume's intact snapshot, up to entry ${index}, without any later write.`
  );
}

/** A pattern for the directories into which the repair commands have moved this volume's files; undefined if there is none. */
export async function formerDataOf({ placement, volumeDir }: Config): Promise<string | undefined> {
  // Opening the volume creates a missing directory, and reports an unreadable one.
  const names = placement === 'memory' ? [] : await readdir(volumeDir).catch(() => []);
  const isAside = names.some((name) => name.startsWith(asidePrefix));
  return isAside ? resolve(volumeDir, `${asidePrefix}*`) : undefined;
}

async function newestSnapshot(dir: string): Promise<string | null> {
  const [id] = snapshotsAmong(existsSync(dir) ? await readdir(dir) : [], 'snapshot');
  return id === undefined ? null : join(dir, snapshotFileName(id, 'snapshot'));
}

/** null if the snapshot is corrupt. */
async function lastIndexOf(path: string): Promise<number | null> {
  try {
    return (await readBackup(createReadStream(path), discard)).index;
  } catch (error) {
    if (isCorruption(error) || error instanceof RaftError) return null;
    throw error;
  }
}

function isCorruption(error: unknown): error is StorageError {
  return error instanceof StorageError && error.code === 'corrupt';
}

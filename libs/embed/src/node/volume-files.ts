import { stat } from 'node:fs/promises';
import { join } from 'node:path';
import type { RaftNode, SnapshotInfo } from '@quorate/raft';
import { FileLog, FileSnapshots } from '@quorate/raft/internals';

/** The directory of a node's log; null if the log is in another store. */
export function volumeDirOf({ internals }: RaftNode<unknown>): string | null {
  const { log } = internals.options;
  return log instanceof FileLog ? log.dir : null;
}

/** When the node stored a snapshot; null if it is no file, or has been replaced by a newer one. */
export async function savedAt({ internals }: RaftNode<unknown>, { id }: SnapshotInfo) {
  const { snapshots } = internals.options;
  if (!(snapshots instanceof FileSnapshots)) return null;
  const file = await stat(join(snapshots.dir, `${id}.snapshot`)).catch(() => null);
  return file?.mtime ?? null;
}

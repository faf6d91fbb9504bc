import { stat } from 'node:fs/promises';
import { join } from 'node:path';
import { fileLog, fileSnapshots, type SnapshotInfo } from '@quorate/raft';
import type { Config } from '../config/config.js';

/** The stores for the log and the snapshots of a node. */
export function storesOf({ volumeDir }: Config) {
  return {
    log: fileLog({ dir: volumeDir }),
    snapshots: fileSnapshots({ dir: snapshotsIn(volumeDir) }),
  };
}

/** When this node stored a snapshot; null if it has been replaced by a newer one. */
export async function savedAt({ volumeDir }: Config, { id }: SnapshotInfo): Promise<Date | null> {
  try {
    return (await stat(join(snapshotsIn(volumeDir), `${id}.snapshot`))).mtime;
  } catch {
    return null;
  }
}

function snapshotsIn(volumeDir: string): string {
  return join(volumeDir, 'snapshots');
}

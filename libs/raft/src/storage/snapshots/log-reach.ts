import { join } from '../../platform.js';
import { StorageError } from '../../errors.js';
import type { SnapshotInfo } from '../../core/snapshot.js';
import { readIfThere } from '../files/if-there.js';
import { replaceFile } from '../files/replace-file.js';
import type { VolumeFiles } from '../files/volume-files.js';
import type { DurableLog } from '../snapshot-store.js';
import { afterDamage } from '../storage-fault.js';

/**
 * What the log on disk held when a snapshot was published: `term`, at least the snapshot's term; `entry`,
 * the snapshot's last entry too.
 */
export type LogReach = 'term' | 'entry';

/**
 * The file `log-reach` names the latest snapshot and its LogReach. If the log holds less when the node
 * starts, it is an older copy, or the disk has lost writes. Without this file, a crash may be the reason:
 * earlier versions could write a snapshot before the log entries that it covers.
 */
function reachPath(dir: string): string {
  return join(dir, 'log-reach');
}

function format(id: string, reach: LogReach): string {
  return `${id} ${reach}\n`;
}

/** Durable when it resolves. */
export async function writeReach(
  files: VolumeFiles,
  dir: string,
  id: string,
  reach: LogReach,
): Promise<void> {
  await replaceFile(files, reachPath(dir), Buffer.from(format(id, reach)));
}

/** The LogReach of this snapshot. null if the file is missing, damaged or of another snapshot. */
export async function readReach(
  files: VolumeFiles,
  dir: string,
  id: string,
): Promise<LogReach | null> {
  const found = (await readIfThere(files, reachPath(dir)))?.toString();
  return (['term', 'entry'] as const).find((reach) => found === format(id, reach)) ?? null;
}

/** What the log holds of the snapshot now. null if the log's term is older than the snapshot's. */
export function reachOf(log: DurableLog, { index, term }: SnapshotInfo): LogReach | null {
  if (log.term < term) return null;
  return log.lastIndex < index ? 'term' : 'entry';
}

export function olderLog(path: string, log: DurableLog, { index, term }: SnapshotInfo): Error {
  return new StorageError(
    'corrupt',
    `${path} is newer than the log: it ends at entry ${index} and term ${term}, and the log ends at ` +
      `entry ${log.lastIndex} and term ${log.term}. The log is an older copy, or its disk has lost ` +
      `writes. ${afterDamage}`,
  );
}

import { randomUUID } from 'node:crypto';
import { resolve } from 'node:path';
import { checkOptions, type OptionNames } from '../check-options.js';
import { refusal, StorageError } from '../errors.js';
import { realTime } from '../platform.js';
import { FileLog } from './file-log.js';
import { diskFiles } from './files/disk-files.js';
import { poll, recheckWhileMissing } from './files/poll.js';
import type { VolumeFiles } from './files/volume-files.js';
import type { LogStore, StoredState } from './log-store.js';
import type { SnapshotStore } from './snapshot-store.js';
import { FileSnapshots } from './snapshots/file-snapshots.js';
import { formerDataIn, isCorruption, repairSteps } from './volume/corrupt-volume.js';
import { lockVolume } from './volume/lock.js';
import { LogWatch } from './volume/log-watch.js';
import { logPath, type VolumeParts } from './volume/volume.js';

const segmentBytes = 16 * 1024 * 1024;

/** Smaller batches wait for the write in flight, so that several of them share one sync. */
const largeBytes = 32 * 1024;

/** Where a log is kept on disk. */
export interface FileLogOptions {
  /** The volume's directory. Created if it does not exist. */
  readonly dir: string;
}

/** Only a real disk has an operator, who moves corrupt files aside. */
class DiskLog extends FileLog {
  override async open(nodeId: string): Promise<StoredState> {
    // Opening the volume creates a missing directory, and reports an unreadable one.
    const formerData = await formerDataIn(diskFiles, this.dir).catch(() => undefined);
    return { ...(await super.open(nodeId)), ...(formerData !== undefined && { formerData }) };
  }

  async withRepairSteps(error: unknown, id: string, snapshots?: object): Promise<unknown> {
    const isOnDisk = snapshots instanceof FileSnapshots;
    if (!isCorruption(error) || (snapshots !== undefined && !isOnDisk)) return error;
    const volume = { id, dir: this.dir, snapshotsDir: isOnDisk ? snapshots.dir : null };
    // If the volume cannot be read, the error's general advice has to do.
    const steps = await repairSteps(diskFiles, volume).catch(() => null);
    return steps === null ? error : new StorageError('corrupt', `${error.message} ${steps}`, error);
  }
}

/** A log store on disk: the write-ahead log. */
export function fileLog(options: FileLogOptions): LogStore {
  checkOptions('fileLog', options, { dir: true } satisfies OptionNames<FileLogOptions>);
  const dir = directoryOf('fileLog', options);
  const watch = new LogWatch(logPath(dir));
  return new DiskLog({
    ...logParts(dir, watch.files),
    lock: () => lockVolume(diskFiles, dir),
    watchForLoss: (lost) => watch.start(lost),
    isInPlace: async () => (await watch.findLoss()) === null,
  });
}

function directoryOf(owner: string, { dir }: { readonly dir?: unknown } = {}): string {
  if (typeof dir === 'string') return resolve(dir);
  throw refusal('invalid-argument', `${owner} needs the option dir, the path of a directory.`);
}

/** The settings and dependencies that `fileLog` uses. */
export function logParts(dir: string, files: VolumeFiles): VolumeParts {
  return { dir, files, segmentBytes, largeBytes, newIncarnation: randomUUID, lock: lockVolume };
}

/** Where snapshots are stored, and how many are kept. */
export interface FileSnapshotsOptions {
  /** The directory of the snapshots. Nothing else may use it. Created if it does not exist. */
  readonly dir: string;
  /** Number of snapshots to keep, 1 or more. Those being read are kept in addition. Default 2. */
  readonly retain?: number;
}

/** A snapshot store on disk, with one file for each snapshot (snapshot-directory.ts, format.ts). */
export function fileSnapshots(options: FileSnapshotsOptions): SnapshotStore {
  const known: OptionNames<FileSnapshotsOptions> = { dir: true, retain: true };
  checkOptions('fileSnapshots', options, known);
  const path = directoryOf('fileSnapshots', options);
  const { retain = 2 } = options;
  // The store recreates a missing directory with its parents. So it must not notice a missing volume before the log does.
  const pollPatiently: typeof poll = (check, report) =>
    poll(() => recheckWhileMissing(check, (lost) => lost === path), report);
  const now = () => realTime.performance.now();
  return new FileSnapshots({ dir: path, files: diskFiles, retain, poll: pollPatiently, now });
}

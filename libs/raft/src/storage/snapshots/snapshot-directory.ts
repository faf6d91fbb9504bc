import { join } from '../../platform.js';
import type { SnapshotInfo } from '../../core/snapshot.js';
import { StorageError } from '../../errors.js';
import { removeIfThere } from '../files/if-there.js';
import { closeFailed } from '../files/close-failed.js';
import type { VolumeFiles } from '../files/volume-files.js';
import type { VolumeIdentity } from '../log-store.js';
import { afterDamage, attempt, corrupt } from '../storage-fault.js';
import type { DurableLog } from '../snapshot-store.js';
import { olderLog, reachOf, readReach, writeReach } from './log-reach.js';
import type { LogReach } from './log-reach.js';
import { indexOf, snapshotFileName, snapshotsAmong } from './names.js';
import { checkSnapshotOwner } from './owner.js';
import { StoredSnapshots } from './stored-snapshots.js';
import { SnapshotReader } from './snapshot-reader.js';

export interface SnapshotPlace {
  readonly dir: string;
  readonly files: VolumeFiles;
  /** Number of snapshots to keep. Those being read are kept in addition. */
  readonly retain: number;
}

/**
 * The directory contains
 *   identity.json   the volume that the snapshots belong to
 *   ID.snapshot     the snapshots, each complete and durable before it gets this name
 *   ID.partial      a snapshot that another node is sending
 *   own.tmp         a snapshot that this node is taking
 *   log-reach       what the log held when the latest snapshot was published (log-reach.ts)
 */
export class SnapshotDirectory {
  readonly files: VolumeFiles;
  readonly stored: StoredSnapshots;
  private readonly dir: string;
  /** Whether the node promises that its log is durable before it saves or receives a snapshot. */
  private readonly isLogWrittenFirst: boolean;

  private constructor(
    { dir, files, retain }: SnapshotPlace,
    ids: readonly string[],
    isLogWrittenFirst: boolean,
  ) {
    this.dir = dir;
    this.isLogWrittenFirst = isLogWrittenFirst;
    this.files = files;
    this.stored = new StoredSnapshots(retain, ids);
  }

  /**
   * Checks the latest snapshot before it changes anything. An older one cannot replace a damaged latest one,
   * because the log continues after the latest.
   */
  static async open(
    place: SnapshotPlace,
    volume: VolumeIdentity,
    log?: DurableLog,
  ): Promise<{ directory: SnapshotDirectory; latest: SnapshotInfo | null }> {
    const { dir, files } = place;
    await files.makeDirectory(dir);
    const names = await files.list(dir);
    const ids = snapshotsAmong(names, 'snapshot');
    await checkSnapshotOwner(place, volume, ids);
    const directory = new SnapshotDirectory(place, ids, log !== undefined);
    const [newest] = ids;
    const latest = newest === undefined ? null : await directory.check(newest);
    if (log !== undefined && latest !== null) await directory.checkLog(log, latest);
    // The names may be in the system's cache only.
    await files.syncDirectory(dir);
    await removeIfThere(files, directory.ownPath);
    for (const id of snapshotsAmong(names, 'partial')) {
      if (indexOf(id) <= (latest?.index ?? 0)) await files.remove(directory.partialPath(id));
    }
    return { directory, latest };
  }

  get ownPath(): string {
    return join(this.dir, 'own.tmp');
  }

  path(id: string): string {
    return join(this.dir, snapshotFileName(id, 'snapshot'));
  }

  partialPath(id: string): string {
    return join(this.dir, snapshotFileName(id, 'partial'));
  }

  /** Renames the complete file to this snapshot's name. Durable when it resolves; removed when it rejects. */
  async publish(file: string, id: string, reach: LogReach): Promise<void> {
    if (this.stored.has(id)) return this.discard(file);
    const path = this.path(id);
    try {
      await this.files.rename(file, path);
      await this.files.syncDirectory(this.dir);
    } catch (error) {
      await this.discard(file);
      await this.discard(path);
      throw error;
    }
    this.stored.add(id);
    if (this.isLogWrittenFirst && this.stored.latest === id) await this.noteReach(id, reach);
    for (const surplus of this.stored.takeSurplus()) {
      // A removal that fails is repeated after the next snapshot.
      await this.files.remove(this.path(surplus)).catch(() => this.stored.add(surplus));
    }
  }

  /** Removes a file and ignores errors. What remains is removed when the store is opened again. */
  async discard(path: string): Promise<void> {
    await removeIfThere(this.files, path).catch(() => undefined);
  }

  /** Removes all partial snapshots except this one. */
  async discardPartials(except: string): Promise<void> {
    for (const id of snapshotsAmong(await this.files.list(this.dir), 'partial')) {
      if (id !== except) await this.files.remove(this.partialPath(id));
    }
  }

  /** Prevents the removal of a snapshot until the returned function is called. */
  hold(id: string): () => void {
    if (this.stored.has(id)) return this.stored.hold(id);
    throw new StorageError('failed', `${this.path(id)} no longer exists`);
  }

  /** @throws StorageError `corrupt` when the log held more before */
  private async checkLog(log: DurableLog, latest: SnapshotInfo): Promise<void> {
    const { files, dir } = this;
    const before = await readReach(files, dir, latest.id);
    const now = reachOf(log, latest);
    const isOlder = before !== null && before !== now && now !== 'entry';
    if (isOlder) throw olderLog(this.path(latest.id), log, latest);
    if (now !== null && before !== now) await this.noteReach(latest.id, now);
  }

  /** Ignores errors: the snapshot is complete, only an older copy of the log would not be detected. */
  private async noteReach(id: string, reach: LogReach): Promise<void> {
    await writeReach(this.files, this.dir, id, reach).catch(() => undefined);
  }

  private async check(id: string): Promise<SnapshotInfo> {
    const path = this.path(id);
    const file = await attempt(`cannot open ${path}`, this.files.openToRead(path));
    try {
      const found = await new SnapshotReader(file, path, afterDamage).check();
      if (found.id !== id) {
        throw corrupt(path, 0, `it contains snapshot ${found.id}, which should have another name`);
      }
      return found;
    } finally {
      await closeFailed(file);
    }
  }
}

import type { SnapshotInfo } from '../../core/snapshot.js';
import { StorageError } from '../../errors.js';
import { join } from '../../platform.js';
import { closeFailed } from '../files/close-failed.js';
import { readIfThere, removeIfThere } from '../files/if-there.js';
import type { poll } from '../files/poll.js';
import { replaceFile } from '../files/replace-file.js';
import type { VolumeFiles } from '../files/volume-files.js';
import type { VolumeIdentity } from '../log-store.js';
import type { DurableLog } from '../snapshot-store.js';
import { afterDamage, attempt, corrupt, isCode, missing } from '../storage-fault.js';
import { checkOwner, identityPath, readIdentity, writeIdentity } from '../volume/identity.js';
import { indexOf, newestFirst, snapshotFileName, snapshotsAmong } from './names.js';
import { SnapshotReader } from './snapshot-reader.js';

const replacement = 'This node replaces it with a new snapshot of its state. Check the disk.';

export interface SnapshotPlace {
  readonly dir: string;
  readonly files: VolumeFiles;
  /** Number of snapshots to keep. Snapshots that are being read are kept in addition. */
  readonly retain: number;
  /** Absent on simulated disks, which no other process can change. */
  readonly poll?: typeof poll;
  /** Monotonic time in milliseconds. Absent on simulated disks, where a seed decides each write. */
  readonly now?: () => number;
}

/**
 * The directory contains
 *   identity.json   the volume that the snapshots belong to
 *   ID.snapshot     the snapshots, each complete and durable before it gets this name
 *   ID.partial      a snapshot that another node is sending
 *   own.tmp         a snapshot that this node is taking
 *   log-reach       what the log held when the latest snapshot was published (see LogReach)
 */
export class SnapshotDirectory {
  readonly files: VolumeFiles;
  readonly stored: StoredSnapshots;
  private readonly dir: string;
  /** Whether the node promises that its log is durable before it saves or receives a snapshot. */
  private readonly isLogWrittenFirst: boolean;
  /** A corrupt file stays until the next snapshot is durable, so that a restart reports it instead of a gap in the log. */
  private readonly corruptIds = new Set<string>();

  private constructor(
    { dir, files, retain }: SnapshotPlace,
    ids: readonly string[],
    isLogWrittenFirst: boolean,
    private readonly volume: VolumeIdentity,
  ) {
    this.dir = dir;
    this.isLogWrittenFirst = isLogWrittenFirst;
    this.files = files;
    this.stored = new StoredSnapshots(retain, ids);
  }

  /**
   * Checks the latest snapshot before it changes anything. It does not fall back to an older snapshot, because the log
   * may lack the entries in between.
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
    const directory = new SnapshotDirectory(place, ids, log !== undefined, volume);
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
    // The same state has the same id, so the new file may have replaced a corrupt one.
    this.corruptIds.delete(id);
    for (const old of this.corruptIds) await this.discard(this.path(old));
    this.corruptIds.clear();
    if (this.isLogWrittenFirst && this.stored.latest === id) await this.noteReach(id, reach);
    for (const surplus of this.stored.takeSurplus()) {
      // A removal that fails is repeated after the next snapshot.
      await this.files.remove(this.path(surplus)).catch(() => this.stored.add(surplus));
    }
  }

  /** Forgets a snapshot if its file is corrupt. @throws StorageError `corrupt`, `failed` */
  async verify(id: string): Promise<void> {
    const release = this.hold(id);
    try {
      await this.check(id, replacement);
    } catch (error) {
      if (isCode(error, 'corrupt')) {
        this.stored.forget(id);
        this.corruptIds.add(id);
      }
      throw error;
    } finally {
      release();
    }
  }

  /** A deleted file that is needed to open the latest snapshot, or null. Never rejects. */
  async findLostPath(): Promise<string | null> {
    const {
      dir,
      files,
      stored: { latest },
    } = this;
    if (latest === null) return null;
    try {
      const paths = (await files.list(dir)).map((name) => join(dir, name));
      return [identityPath(dir), this.path(latest)].find((path) => !paths.includes(path)) ?? null;
    } catch (error) {
      return isCode(error, 'ENOENT') ? dir : null;
    }
  }

  /** Makes the directory usable again after a deletion. @throws StorageError `foreign` if it now belongs to another volume */
  async repair(): Promise<void> {
    const { dir, files, stored } = this;
    await files.makeDirectory(dir);
    const present = snapshotsAmong(await files.list(dir), 'snapshot');
    stored.keepOnly(present);
    const unknown = present.filter((id) => !stored.has(id));
    await checkSnapshotOwner({ dir, files }, this.volume, unknown);
  }

  /** Removes a file and ignores errors. What remains is removed when the store is opened again. */
  async discard(path: string): Promise<void> {
    await removeIfThere(this.files, path).catch(() => undefined);
  }

  /** Removes all partial snapshots except the snapshot with this id. */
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

  private async check(id: string, advice = afterDamage): Promise<SnapshotInfo> {
    const path = this.path(id);
    const file = await attempt(`cannot open ${path}`, this.files.openToRead(path));
    try {
      const found = await new SnapshotReader(file, path, advice).check();
      if (found.id !== id) {
        throw corrupt(
          path,
          0,
          `it contains snapshot ${found.id}, which should have another name`,
          advice,
        );
      }
      return found;
    } finally {
      await closeFailed(file);
    }
  }
}

/**
 * Checks that the snapshots belong to this volume, whose log continues after them. The file `identity.json`
 * beside them records the volume, because the snapshot files are the same on every node. A directory
 * without snapshots is assigned to this volume.
 * @throws StorageError `foreign`
 */
async function checkSnapshotOwner(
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
      `${volume.incarnation}. Move the snapshot directory aside, but keep it: if no other member has the data, restore its newest snapshot file.`,
  );
}

/** The ids of the snapshots in a directory. Decides which of them may be removed. */
class StoredSnapshots {
  private readonly retain: number;
  private ids: readonly string[];
  private readonly holds = new Map<string, number>();
  private readonly recentlyRead = new Set<string>();

  constructor(retain: number, ids: readonly string[]) {
    this.retain = retain;
    this.ids = [...ids].sort(newestFirst);
  }

  get latest(): string | null {
    return this.ids[0] ?? null;
  }

  has(id: string): boolean {
    return this.ids.includes(id);
  }

  add(id: string): void {
    this.ids = [...this.ids, id].sort(newestFirst);
  }

  forget(id: string): void {
    this.ids = this.ids.filter((one) => one !== id);
  }

  keepOnly(ids: readonly string[]): void {
    this.ids = this.ids.filter((id) => ids.includes(id));
  }

  /** Prevents the removal of this snapshot until the returned function is called. */
  hold(id: string): () => void {
    this.holds.set(id, (this.holds.get(id) ?? 0) + 1);
    return () => {
      const left = (this.holds.get(id) ?? 0) - 1;
      if (left === 0) this.holds.delete(id);
      else this.holds.set(id, left);
    };
  }

  /**
   * A follower reads a snapshot in many pieces. After a read, the snapshot is not removed until a whole
   * interval between two new snapshots passes without another read.
   */
  read(id: string): void {
    this.recentlyRead.add(id);
  }

  /** Called after each new snapshot. Forgets and returns the snapshots beyond the limit that are not in use. */
  takeSurplus(): readonly string[] {
    const surplus = this.ids
      .slice(this.retain)
      .filter((id) => !this.holds.has(id) && !this.recentlyRead.has(id));
    this.recentlyRead.clear();
    this.ids = this.ids.filter((id) => !surplus.includes(id));
    return surplus;
  }
}

/**
 * What the log on disk held when a snapshot was published: `term`, at least the snapshot's term; `entry`,
 * the snapshot's last entry too.
 */
type LogReach = 'term' | 'entry';

/**
 * The file `log-reach` names the latest snapshot and its LogReach. If the log holds less when the node
 * starts, it is an older copy, or the disk has lost writes. Without this file, a crash may be the reason:
 * in a volume that lacks it, a snapshot may have been written before the log entries that it covers.
 */
function reachPath(dir: string): string {
  return join(dir, 'log-reach');
}

function format(id: string, reach: LogReach): string {
  return `${id} ${reach}\n`;
}

/** Durable when it resolves. */
async function writeReach(
  files: VolumeFiles,
  dir: string,
  id: string,
  reach: LogReach,
): Promise<void> {
  await replaceFile(files, reachPath(dir), Buffer.from(format(id, reach)));
}

/** The LogReach of this snapshot. null if the file is missing, damaged or of another snapshot. */
async function readReach(files: VolumeFiles, dir: string, id: string): Promise<LogReach | null> {
  const found = (await readIfThere(files, reachPath(dir)))?.toString();
  return (['term', 'entry'] as const).find((reach) => found === format(id, reach)) ?? null;
}

/** What the log holds of the snapshot now. null if the log's term is older than the snapshot's. */
function reachOf(log: DurableLog, { index, term }: SnapshotInfo): LogReach | null {
  if (log.term < term) return null;
  return log.lastIndex < index ? 'term' : 'entry';
}

function olderLog(path: string, log: DurableLog, { index, term }: SnapshotInfo): Error {
  return new StorageError(
    'corrupt',
    `${path} is newer than the log: it ends at entry ${index} and term ${term}, and the log ends at ` +
      `entry ${log.lastIndex} and term ${log.term}. The log is an older copy, or its disk has lost ` +
      `writes. ${afterDamage}`,
  );
}

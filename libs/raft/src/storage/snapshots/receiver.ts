import type { SnapshotInfo } from '../../core/snapshot.js';
import { StorageError } from '../../errors.js';
import { closeFailed } from '../files/close-failed.js';
import type { ReadableFile, VolumeFile, VolumeFiles } from '../files/volume-files.js';
import { attempt, corrupt, isCode } from '../storage-fault.js';
import { sliceBytes } from './format.js';
import { parseSnapshotId } from './names.js';
import type { SnapshotDirectory } from './snapshot-directory.js';
import { SnapshotReader } from './snapshot-reader.js';
import { syncBytes } from './snapshot-writer.js';

const advice = 'The file is removed, and the leader has to send the snapshot again.';

/** Receives snapshots from other nodes, one at a time. */
export class SnapshotReceiver {
  private readonly directory: SnapshotDirectory;
  private incoming: IncomingSnapshot | null = null;

  constructor(directory: SnapshotDirectory) {
    this.directory = directory;
  }

  /** See SnapshotStore. */
  async receive(snapshot: SnapshotInfo, offset: number, data: Uint8Array): Promise<number> {
    checkId(snapshot);
    if (this.directory.stored.has(snapshot.id)) return snapshot.bytes;
    try {
      return await attempt(
        `cannot store snapshot ${snapshot.id}`,
        this.add(snapshot, offset, data),
      );
    } catch (error) {
      await this.drop();
      await this.directory.discard(this.directory.partialPath(snapshot.id));
      throw error;
    }
  }

  /** Keeps the bytes received so far, so that the transfer can continue after a restart. */
  async close(): Promise<void> {
    await this.incoming?.close();
    this.incoming = null;
  }

  private async add(snapshot: SnapshotInfo, offset: number, data: Uint8Array): Promise<number> {
    const incoming = await this.incomingOf(snapshot);
    if (offset === incoming.received) await incoming.write(data);
    if (!incoming.isComplete) return incoming.received;
    await incoming.finish();
    this.incoming = null;
    await this.directory.publish(incoming.path, snapshot.id, 'term');
    return snapshot.bytes;
  }

  private async incomingOf(snapshot: SnapshotInfo): Promise<IncomingSnapshot> {
    const { directory } = this;
    if (this.incoming?.is(snapshot) === true) return this.incoming;
    await this.drop();
    await directory.discardPartials(snapshot.id);
    const path = directory.partialPath(snapshot.id);
    this.incoming = await IncomingSnapshot.begin(directory.files, path, snapshot);
    return this.incoming;
  }

  /** Discards a partial snapshot whose transfer failed or was abandoned. */
  private async drop(): Promise<void> {
    const { incoming } = this;
    this.incoming = null;
    if (incoming === null) return;
    await incoming.close().catch(() => undefined);
    await this.directory.discard(incoming.path);
  }
}

/** Only a valid id is safe as a file name. */
function checkId({ id, index, term }: SnapshotInfo): void {
  const base = parseSnapshotId(id);
  if (base?.index === index && base.term === term) return;
  throw new StorageError(
    'corrupt',
    `${id} is not a valid id for a snapshot that ends at entry ${index}, term ${term}`,
  );
}

/** A snapshot that another node is sending, and the file that stores it. */
class IncomingSnapshot {
  readonly snapshot: SnapshotInfo;
  readonly path: string;
  /** Number of bytes received so far. */
  received: number;
  private readonly file: VolumeFile;
  private synced: number;

  private constructor(snapshot: SnapshotInfo, path: string, file: VolumeFile, received: number) {
    this.snapshot = snapshot;
    this.path = path;
    this.file = file;
    this.received = received;
    this.synced = received;
  }

  /** Continues an interrupted transfer if the file at `path` exists, or starts a new one. */
  static async begin(
    files: VolumeFiles,
    path: string,
    snapshot: SnapshotInfo,
  ): Promise<IncomingSnapshot> {
    const file = await openOrCreate(files, path);
    try {
      const received = await countValidBytes(file, path);
      await rewrite(file, received);
      return new IncomingSnapshot(snapshot, path, file, received);
    } catch (error) {
      await closeFailed(file);
      throw error;
    }
  }

  is({ id, bytes }: SnapshotInfo): boolean {
    return this.snapshot.id === id && this.snapshot.bytes === bytes;
  }

  get isComplete(): boolean {
    return this.received === this.snapshot.bytes;
  }

  async write(data: Uint8Array): Promise<void> {
    const { snapshot, path, received } = this;
    if (received + data.length > snapshot.bytes) {
      throw corrupt(
        path,
        snapshot.bytes,
        'the leader sent more bytes than the snapshot has',
        advice,
      );
    }
    await this.file.write(data, received);
    this.received += data.length;
    if (this.received - this.synced < syncBytes) return;
    await this.file.datasync();
    this.synced = this.received;
  }

  /** When it resolves, the snapshot is durable and matches its id. @throws StorageError `corrupt` */
  async finish(): Promise<void> {
    const { snapshot, path, file } = this;
    await file.datasync();
    const found = await new SnapshotReader(file, path, advice).check();
    if (found.id !== snapshot.id || found.bytes !== snapshot.bytes) {
      const what = `it contains snapshot ${found.id} of ${found.bytes} bytes`;
      const expected = `snapshot ${snapshot.id} of ${snapshot.bytes} bytes was expected`;
      throw corrupt(path, 0, `${what}, but ${expected}`, advice);
    }
    await file.close();
  }

  close(): Promise<void> {
    return this.file.close();
  }
}

async function openOrCreate(files: VolumeFiles, path: string): Promise<VolumeFile> {
  try {
    return await files.open(path);
  } catch (error) {
    if (!isCode(error, 'ENOENT')) throw error;
    return files.create(path);
  }
}

/** After a power loss the file may hold anything, so only the bytes that its checksums cover count. */
async function countValidBytes(file: ReadableFile, path: string): Promise<number> {
  const reader = new SnapshotReader(file, path, advice);
  try {
    await reader.check();
  } catch (error) {
    if (!(error instanceof StorageError && error.code === 'corrupt')) throw error;
  }
  return reader.validBytes;
}

/**
 * Writes the bytes again. If a sync failed before the restart, the system's cache may hold data that is not
 * on the disk, and later syncs skip it until it is written again.
 */
async function rewrite(file: VolumeFile, bytes: number): Promise<void> {
  for (let at = 0; at < bytes; at += sliceBytes) {
    await file.write(await file.read(at, Math.min(sliceBytes, bytes - at)), at);
    if ((at + sliceBytes) % syncBytes === 0) await file.datasync();
  }
}

import type { SnapshotInfo, SnapshotMeta } from '../../core/snapshot.js';
import { StorageError } from '../../errors.js';
import { closeFailed } from '../files/close-failed.js';
import type { VolumeIdentity } from '../log-store.js';
import type { DurableLog, SnapshotStore } from '../snapshot-store.js';
import { afterDamage, attempt } from '../storage-fault.js';
import { snapshotId } from './names.js';
import { SnapshotReceiver } from './receiver.js';
import { SnapshotDirectory } from './snapshot-directory.js';
import type { SnapshotPlace } from './snapshot-directory.js';
import { SnapshotReader } from './snapshot-reader.js';
import { SnapshotWriter } from './snapshot-writer.js';

interface Opened {
  readonly directory: SnapshotDirectory;
  readonly receiver: SnapshotReceiver;
}

/** A snapshot store with one file for each snapshot (snapshot-directory.ts, format.ts). */
export class FileSnapshots implements SnapshotStore {
  private readonly place: SnapshotPlace;
  private opened: Opened | null = null;
  private saving: Promise<unknown> | null = null;
  private receiving: Promise<unknown> | null = null;
  private needsRepair = false;

  /** @throws RangeError for a retention below 1 */
  constructor(place: SnapshotPlace) {
    if (!(place.retain >= 1)) {
      throw new RangeError(`retain is ${place.retain}: it must be 1 or more`);
    }
    this.place = place;
  }

  get dir(): string {
    return this.place.dir;
  }

  async open(volume: VolumeIdentity, log?: DurableLog): Promise<SnapshotInfo | null> {
    if (this.opened !== null) {
      throw new StorageError('in-use', `the snapshots in ${this.place.dir} are open already`);
    }
    const opening = SnapshotDirectory.open(this.place, volume, log);
    const { directory, latest } = await attempt(
      `cannot open the snapshots in ${this.place.dir}`,
      opening,
    );
    this.opened = { directory, receiver: new SnapshotReceiver(directory) };
    return latest;
  }

  async save(meta: SnapshotMeta, chunks: Iterable<Uint8Array>): Promise<SnapshotInfo> {
    const { directory } = this.mustBeOpen();
    if (this.saving !== null) throw alreadyInFlight('save');
    const saving = this.saveTo(directory, meta, chunks);
    this.saving = saving;
    try {
      return await saving;
    } finally {
      this.saving = null;
    }
  }

  async *load({ id }: SnapshotInfo): AsyncGenerator<Uint8Array> {
    const { directory } = this.mustBeOpen();
    const release = directory.hold(id);
    try {
      const path = directory.path(id);
      const file = await attempt(`cannot open ${path}`, directory.files.openToRead(path));
      try {
        yield* new SnapshotReader(file, path, afterDamage).all();
      } finally {
        await closeFailed(file);
      }
    } finally {
      release();
    }
  }

  async read({ id }: SnapshotInfo, offset: number, maxBytes: number): Promise<Uint8Array> {
    const { directory } = this.mustBeOpen();
    const release = directory.hold(id);
    directory.stored.read(id);
    try {
      const path = directory.path(id);
      return await attempt(`cannot read ${path}`, readPiece(directory, path, offset, maxBytes));
    } finally {
      release();
    }
  }

  async verify({ id }: SnapshotInfo): Promise<void> {
    await this.mustBeOpen().directory.verify(id);
  }

  hold({ id }: SnapshotInfo): () => void {
    return this.mustBeOpen().directory.hold(id);
  }

  async receive(snapshot: SnapshotInfo, offset: number, data: Uint8Array): Promise<number> {
    const { receiver } = this.mustBeOpen();
    if (this.receiving !== null) throw alreadyInFlight('receive');
    const receiving = receiver.receive(snapshot, offset, data);
    this.receiving = receiving;
    try {
      return await receiving;
    } finally {
      this.receiving = null;
    }
  }

  watchForLoss(lost: (reason: string) => void): () => void {
    const { directory } = this.mustBeOpen();
    let previous: string | null = null;
    const report = (path: string | null) => {
      // Wait for a second check. If the whole volume is being deleted, the log reports that first, and nothing is recreated.
      if (path !== null && path === previous) {
        this.needsRepair = true;
        lost(`${path} was deleted`);
      }
      previous = path;
    };
    return this.place.poll?.(() => directory.findLostPath(), report) ?? (() => undefined);
  }

  async isInPlace(): Promise<boolean> {
    return !(await this.opened?.directory.findLostPath());
  }

  /** A save in flight stops after its current chunk, and rejects. */
  async close(): Promise<void> {
    const { opened } = this;
    this.opened = null;
    await Promise.allSettled([this.saving, this.receiving]);
    if (opened === null) return;
    await attempt(`cannot close the snapshots in ${this.place.dir}`, opened.receiver.close());
  }

  private async saveTo(
    directory: SnapshotDirectory,
    meta: SnapshotMeta,
    chunks: Iterable<Uint8Array>,
  ): Promise<SnapshotInfo> {
    if (this.needsRepair) await attempt(`cannot repair ${this.place.dir}`, directory.repair());
    this.needsRepair = false;
    const path = directory.ownPath;
    const writer = await SnapshotWriter.create(this.place, path, meta);
    try {
      for (const chunk of chunks) {
        await writer.chunk(chunk);
        this.mustBeOpen();
      }
      const { checksum, bytes } = await writer.end();
      const id = snapshotId(meta, checksum);
      await attempt(`cannot save snapshot ${id}`, directory.publish(path, id, 'entry'));
      return { index: meta.index, term: meta.term, configuration: meta.configuration, id, bytes };
    } catch (error) {
      await writer.abandon();
      throw error;
    }
  }

  private mustBeOpen(): Opened {
    if (this.opened !== null) return this.opened;
    throw new StorageError('failed', `the snapshot store in ${this.place.dir} is not open`);
  }
}

async function readPiece(
  { files }: SnapshotDirectory,
  path: string,
  offset: number,
  maxBytes: number,
): Promise<Buffer> {
  const file = await files.openToRead(path);
  try {
    return await file.read(offset, maxBytes);
  } finally {
    await closeFailed(file);
  }
}

function alreadyInFlight(call: string): StorageError {
  return new StorageError(
    'failed',
    `another call of ${call} is in flight. Nothing was written. Wait until it has ended.`,
  );
}

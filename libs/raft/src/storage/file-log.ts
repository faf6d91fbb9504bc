import type { LogWrite } from '../core/effects.js';
import type { Entries, LogIndex } from '../core/entry.js';
import { EntryBatch } from '../core/entry-batch.js';
import { StorageError } from '../errors.js';
import { adopted, writeIdentity } from './volume/identity.js';
import type { VolumeLock } from './volume/lock.js';
import type { LogStore, StoredState, VolumeIdentity, VolumeNotes } from './log-store.js';
import type { SegmentWriter } from './segments/segment-writer.js';
import { storageFault } from './storage-fault.js';
import { writeNotes } from './volume/notes.js';
import { openVolume, stateOf } from './volume/volume.js';
import type { VolumeParts } from './volume/volume.js';

interface Opened {
  readonly lock: VolumeLock;
  readonly writer: SegmentWriter;
  identity: VolumeIdentity;
}

/** The write-ahead log (WAL): a log store in files. `volume/volume.ts` describes them. */
export class FileLog implements LogStore {
  private readonly parts: VolumeParts;
  private opened: Opened | null = null;
  private readonly inFlight = new Set<Promise<unknown>>();

  constructor(parts: VolumeParts) {
    this.parts = parts;
  }

  get dir(): string {
    return this.parts.dir;
  }

  async open(nodeId: string): Promise<StoredState> {
    const { dir, files, lock: take } = this.parts;
    try {
      await files.makeDirectory(dir);
      const lock = await take(files, dir);
      try {
        const volume = await openVolume(this.parts, nodeId);
        const { identity, writer } = volume;
        this.opened = { lock, writer, identity };
        return stateOf(volume);
      } catch (error) {
        // Report why the volume could not be opened, not that releasing the lock failed too.
        await lock.release().catch(() => undefined);
        throw error;
      }
    } catch (error) {
      throw storageFault(`cannot open volume ${dir}`, error);
    }
  }

  async adopt(clusterId: string): Promise<void> {
    const { dir, files } = this.parts;
    const opened = this.mustBeOpen();
    const identity = adopted(opened.identity, clusterId, opened.writer.lastIndex, `volume ${dir}`);
    if (opened.identity.clusterId === clusterId) return;
    await this.track(writeIdentity(files, dir, identity));
    opened.identity = identity;
  }

  async writeNotes(notes: VolumeNotes): Promise<void> {
    this.mustBeOpen();
    await this.track(writeNotes(this.parts.files, this.parts.dir, notes));
  }

  takesBeside(bytes: number): boolean {
    return this.opened?.writer.takesBeside(bytes) ?? false;
  }

  async write(batch: readonly LogWrite[], progressed?: () => void): Promise<void> {
    const { writer } = this.mustBeOpen();
    if (batch.length === 0) return;
    // A node passes encoded entries, which `EntryBatch.of` returns as they are. Others are encoded here.
    const encoded = batch.map((write) => ({ ...write, entries: EntryBatch.of(write.entries) }));
    await this.track(writer.append(encoded, progressed));
  }

  async compact(upTo: LogIndex, keepAfter = upTo): Promise<void> {
    await this.track(this.mustBeOpen().writer.live.compact(upTo, keepAfter));
  }

  async readEntries(from: LogIndex, maxBytes: number): Promise<Entries> {
    return this.track(this.mustBeOpen().writer.live.read(from, maxBytes));
  }

  watchForLoss(lost: (reason: string) => void): () => void {
    return this.parts.watchForLoss?.(lost) ?? (() => undefined);
  }

  async isInPlace(): Promise<boolean> {
    return this.parts.isInPlace?.() ?? true;
  }

  async close(): Promise<void> {
    const opened = this.opened;
    if (opened === null) return;
    this.opened = null;
    await Promise.allSettled(this.inFlight);
    try {
      try {
        await opened.writer.close();
      } finally {
        await opened.lock.release();
      }
    } catch (error) {
      throw storageFault(`cannot close volume ${this.parts.dir}`, error);
    }
  }

  private mustBeOpen(): Opened {
    if (this.opened !== null) return this.opened;
    throw new StorageError('failed', `volume ${this.parts.dir} is not open`);
  }

  /** Lets `close` wait for this work. */
  private async track<T>(work: Promise<T>): Promise<T> {
    this.inFlight.add(work);
    try {
      return await work;
    } finally {
      this.inFlight.delete(work);
    }
  }
}

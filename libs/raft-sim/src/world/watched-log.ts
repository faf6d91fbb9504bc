import type { LogIndex, LogStore, LogWrite, StoredState, VolumeNotes } from '@quorate/raft';
import type { Volume } from './volume.js';

/** Wraps the product's log store and updates the model of the volume with each operation. */
export class WatchedLog implements LogStore {
  readonly readEntries?: NonNullable<LogStore['readEntries']>;
  private volume: Volume | null = null;
  private unfinished = 0;

  /**
   * @param recovered called with the opened state; returns the model of the volume
   * @param canRead false for a store without the optional method `readEntries`
   */
  constructor(
    private readonly log: LogStore,
    private readonly recovered: (stored: StoredState) => Volume,
    canRead = true,
  ) {
    if (canRead && log.readEntries !== undefined) this.readEntries = log.readEntries.bind(log);
  }

  async open(nodeId: string): Promise<StoredState> {
    const stored = await this.log.open(nodeId);
    this.volume = this.recovered(stored);
    return stored;
  }

  async adopt(clusterId: string): Promise<void> {
    this.volume?.beginAdoption(clusterId);
    await this.log.adopt(clusterId);
    this.volume?.adopted(clusterId);
  }

  async writeNotes(notes: VolumeNotes): Promise<void> {
    await this.log.writeNotes?.(notes);
    if (this.volume !== null) this.volume.isRollbackStored = notes.rollback !== null;
  }

  takesBeside(bytes: number): boolean {
    return this.log.takesBeside(bytes);
  }

  async write(batch: readonly LogWrite[], progressed?: () => void): Promise<void> {
    this.volume?.beginWrite(batch, this.unfinished > 0);
    this.unfinished++;
    try {
      await this.log.write(batch, progressed);
    } finally {
      this.unfinished--;
    }
    this.volume?.written(batch);
  }

  compact(upTo: LogIndex, keepAfter?: LogIndex): Promise<void> {
    this.volume?.compacted(upTo);
    return this.log.compact(upTo, keepAfter);
  }

  close(): Promise<void> {
    return this.log.close();
  }
}

import { firstClusterOf } from '../../core/configuration.js';
import type { LogIndex } from '../../core/entry.js';
import { EntryRun } from '../../core/entry-run.js';
import type { SnapshotInfo, SnapshotMeta } from '../../core/snapshot.js';
import type { LogStore } from '../../storage/log-store.js';
import type { SnapshotStore } from '../../storage/snapshot-store.js';
import type { Ending } from '../ending.js';
import type { Restoration, StateMachine } from '../state-machine.js';

/** Bytes of a snapshot that are exported, or sent to a follower, in one piece. */
export const pieceBytes = 256 * 1024;
/** Only a few pieces are in flight, and a transfer must be faster than the log grows. So large snapshots have larger pieces. */
const large = { snapshotBytes: 64 * 1024 * 1024, pieceBytes: 1024 * 1024 };

/** A state machine that can save and restore its state. */
export type SnapshotMachine = Required<Pick<StateMachine<unknown>, 'snapshot' | 'restore'>>;

/** Reads chunks one at a time, on request. */
export interface ChunkSource {
  /** Ends with null after the last chunk. */
  next(ending: Ending<Uint8Array | null>): void;
  /** Stops reading. */
  cancel(): void;
}

/**
 * The operations on state machine and stores that snapshots need. They end with callbacks, because the driver uses
 * no promises.
 */
export class SnapshotIo {
  private readonly underWay = new Set<Promise<unknown>>();

  constructor(
    private readonly machine: SnapshotMachine,
    private readonly snapshots: SnapshotStore,
    private readonly log: Pick<LogStore, 'compact' | 'readEntries'>,
    private readonly identity?: { readonly clusterId: string | null },
  ) {}

  /** The chunks of the present state. */
  image(): Iterable<Uint8Array> {
    return this.machine.snapshot();
  }

  /** Begins to replace the state. */
  replace(): Restoration {
    return this.machine.restore();
  }

  save(meta: SnapshotMeta, chunks: Iterable<Uint8Array>, ending: Ending<SnapshotInfo>): void {
    const clusterId = this.identity?.clusterId ?? null;
    // A snapshot may become a backup, from which a restored cluster learns whose data it continues.
    const firstClusterId = firstClusterOf(meta.configuration, clusterId) ?? clusterId;
    const configuration = {
      ...meta.configuration,
      ...(firstClusterId !== null && { firstClusterId }),
    };
    this.run(this.snapshots.save({ ...meta, configuration }, chunks), ending);
  }

  load(snapshot: SnapshotInfo): ChunkSource {
    const chunks = this.snapshots.load(snapshot)[Symbol.asyncIterator]();
    const next = async () => {
      const chunk = await chunks.next();
      return chunk.done === true ? null : chunk.value;
    };
    return {
      next: (ending) => this.run(next(), ending),
      // The chunks are not needed any more, so an error does not matter.
      cancel: () => void chunks.return?.().catch(() => undefined),
    };
  }

  /** @param maxAppendBytes also limits large pieces, because the transport may drop longer messages */
  read(
    snapshot: SnapshotInfo,
    offset: number,
    ending: Ending<Uint8Array>,
    maxAppendBytes: number,
  ): void {
    const largest = Math.max(pieceBytes, Math.min(large.pieceBytes, maxAppendBytes));
    const bytes = snapshot.bytes < large.snapshotBytes ? pieceBytes : largest;
    this.run(this.snapshots.read(snapshot, offset, bytes), ending);
  }

  receive(snapshot: SnapshotInfo, offset: number, data: Uint8Array, ending: Ending<number>): void {
    this.run(this.snapshots.receive(snapshot, offset, data), ending);
  }

  /** Removes log entries that a snapshot covers. */
  compact(upTo: LogIndex, ending: Ending<void>, keepAfter: LogIndex): void {
    this.run(this.log.compact(upTo, keepAfter), ending);
  }

  /** Also fails if the store throws at once, or returns something other than entries. */
  readEntries(from: LogIndex, maxBytes: number, ending: Ending<EntryRun>): void {
    const read = async () => EntryRun.of((await this.log.readEntries?.(from, maxBytes)) ?? []);
    this.run(read(), ending);
  }

  /** Restores the state machine before the node starts. @throws errors of the store and of the state machine */
  async restore(snapshot: SnapshotInfo): Promise<void> {
    const state = this.machine.restore();
    for await (const chunk of this.snapshots.load(snapshot)) state.write(chunk);
    state.finish();
  }

  /** Resolves when no operation is in progress. */
  async idle(): Promise<void> {
    await Promise.allSettled(this.underWay);
  }

  private run<T>(work: Promise<T>, ending: Ending<T>): void {
    const ended = work
      .finally(() => this.underWay.delete(ended))
      .then(
        (value) => ending.done(value),
        (error: unknown) => ending.failed(error),
      );
    this.underWay.add(ended);
  }
}

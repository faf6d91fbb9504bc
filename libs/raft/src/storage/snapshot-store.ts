import type { LogIndex, Term } from '../core/entry.js';
import type { SnapshotInfo, SnapshotMeta } from '../core/snapshot.js';
import type { VolumeIdentity } from './log-store.js';

/** The durable state of a log: its current term and its last index. */
export interface DurableLog {
  readonly term: Term;
  readonly lastIndex: LogIndex;
}

/**
 * Stores a node's snapshots, each with all fields of its configuration. A snapshot is complete and checked, or it does not exist.
 * The latest has the highest index, of up to 48 bits, even if an older `save` ends later. A snapshot that is being loaded or read is
 * not removed. While the store is not open, calls reject with StorageError `failed` and the words "is not open".
 */
export interface SnapshotStore {
  /**
   * Opens the store of this volume and removes incomplete files that a crash left, except for a snapshot
   * whose transfer from a leader can continue. Resolves with the latest snapshot, or null.
   * @param log the state of the volume's log. A node that passes it promises that its term is durable before
   * it calls `receive`, and that all entries which a snapshot covers are durable before it calls `save`.
   * With that promise, the store can detect a log that is older than the latest snapshot.
   * @throws StorageError `foreign` (of another node id or incarnation), `corrupt` (file and offset named, or an older log)
   */
  open(volume: VolumeIdentity, log?: DurableLog): Promise<SnapshotInfo | null>;

  /**
   * Saves a snapshot that this node took, and removes the oldest ones beyond the retention limit. Durable
   * when it resolves. Requests chunks only as fast as it writes them, so that they do not
   * accumulate in memory. Small chunks should share a write, because a state machine may yield one
   * for each record, and commands may wait for the last one. One call at a time.
   * @throws StorageError `full`, `failed`. Also throws what the iterable throws. Nothing is kept.
   */
  save(meta: SnapshotMeta, chunks: Iterable<Uint8Array>): Promise<SnapshotInfo>;

  /** The chunks of a snapshot as they were saved, also empty ones. @throws StorageError `corrupt`; `failed` if it was removed */
  load(snapshot: SnapshotInfo): AsyncIterable<Uint8Array>;

  /**
   * Up to `maxBytes` of a snapshot's raw bytes, to be sent to another node.
   * @throws StorageError `failed` when the snapshot no longer exists
   */
  read(snapshot: SnapshotInfo, offset: number, maxBytes: number): Promise<Uint8Array>;

  /**
   * Checks all of a stored snapshot. A leader calls it when a follower may have rejected the snapshot, and saves a new one if
   * it is corrupt. From then on, `read` must reject for the corrupt snapshot, and `save` must replace it.
   * @throws StorageError `corrupt`, `failed`
   */
  verify?(snapshot: SnapshotInfo): Promise<void>;

  /**
   * Keeps a snapshot until the returned function is called. If a store lacks this method, newer snapshots can replace the snapshot
   * during a slow export, and the export then fails.
   */
  hold?(snapshot: SnapshotInfo): () => void;

  /**
   * Stores a piece of another node's snapshot. Resolves with the number of bytes stored so far, which is the
   * offset of the next piece to send, also after a restart. A piece at any other offset is ignored. A piece
   * of a different snapshot discards what was stored of the previous one. After the last piece the whole
   * snapshot is checked; when that call resolves, it is durable and the latest. One call at a time.
   * @throws StorageError `corrupt` when the content does not match the id; `full`, `failed`. Nothing is kept.
   */
  receive(snapshot: SnapshotInfo, offset: number, data: Uint8Array): Promise<number>;

  /**
   * Calls `lost` repeatedly while the next `open` would not find the latest snapshot. The node then saves a new one.
   * @returns a function that stops watching
   */
  watchForLoss?(lost: (reason: string) => void): () => void;

  /**
   * Makes the check of `watchForLoss` now, without a grace period.
   * @internal
   */
  isInPlace?(): Promise<boolean>;

  /** Waits for calls in flight, then closes the files. May be called twice, and `open` may follow. */
  close(): Promise<void>;
}

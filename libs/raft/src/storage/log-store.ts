import type { Entries, HardState, LogIndex } from '../core/entry.js';
import type { LogWrite } from '../core/effects.js';
import type { Rollback } from '../core/options.js';
import type { LogBase } from '../core/snapshot.js';

/** The node and cluster that own a volume. Written when the volume is first used, and again when it joins a cluster. */
export interface VolumeIdentity {
  readonly nodeId: string;
  /** Random for each new volume, so an emptied volume differs from the old one of the same node id. */
  readonly incarnation: string;
  /** null until the node bootstraps or joins a cluster. */
  readonly clusterId: string | null;
}

/** A member of another cluster that claims this node, or that uses the place of one of its initial members. */
export interface Claimant {
  readonly nodeId: string;
  readonly clusterId: string;
  /** `host:port`; null if it runs a version that does not report its address. */
  readonly address: string | null;
  /**
   * Present if one of the two clusters was restored or recovered from the other.
   * - `successor`: its cluster has replaced this node's. Only `forgetCluster` ends this claim.
   * - `predecessor`: this node's cluster has replaced its cluster, which had a leader afterwards.
   * - `witness`: a member of this node's own cluster, which the predecessor `clusterId` claims.
   */
  readonly kind?: 'successor' | 'predecessor' | 'witness';
}

/** What a node has learned from others about its own volume, and must still know after a restart. */
export interface VolumeNotes {
  /** This is not null while the volume lacks data that the node has acknowledged. */
  readonly rollback: Rollback | null;
  readonly claimants: readonly Claimant[];
  /** The successor that `forgetCluster` has forgotten last. It claims this node only if it serves. */
  readonly forgottenSuccessor?: string;
}

/** What a node finds when it starts. */
export interface StoredState {
  readonly identity: VolumeIdentity;
  readonly hardState: HardState;
  /** The entry before the first one in `entries`: compacted, or covered by a snapshot. Index 0 for none. */
  readonly base: LogBase;
  /** The commit index at the last write. More entries may be committed. */
  readonly commitIndex: LogIndex;
  /** The entries from `base.index + 1` on. */
  readonly entries: Entries;
  /** The removed file that held `base`. Absent if no file of the log was removed. */
  readonly droppedFile?: string;
  /** The incomplete write that was removed from the end of the log. Absent if there was none. */
  readonly cut?: TornWrite;
  /** The argument of the last `writeNotes`. Absent if there was none. */
  readonly notes?: VolumeNotes;
}

/** A write that was incomplete when the process ended. It was never acknowledged. */
export interface TornWrite {
  readonly file: string;
  readonly offset: number;
  readonly bytes: number;
}

/**
 * Stores a node's identity, term, vote and log durably. Only one node at a time can open a volume. Data is binary, and indexes need
 * 48 bits. While the store is not open, calls reject with StorageError `failed` and the words "is not open".
 * The node retries a failed write, and `RaftNode.open` rejects with the error of a failed `open`.
 */
export interface LogStore {
  /**
   * Opens the volume, or creates it, and reads its content.
   * @throws StorageError `in-use`, `foreign` (naming the volume's node, then `nodeId`), `corrupt` (file and offset named).
   */
  open(nodeId: string): Promise<StoredState>;

  /**
   * Stores the id of the cluster that the node bootstraps or joins. Durable when the call resolves. While the log has no entries,
   * a different id replaces the stored id. A store may reject that replacement. That matters when the node has voted for the node
   * that bootstrapped a cluster, and that node then loses its disk: with such a store, an operator has to empty this node's
   * volume.
   * @throws StorageError `foreign` when the store has entries of another cluster, naming "cluster OLD" and then "cluster NEW"
   */
  adopt(clusterId: string): Promise<void>;

  /**
   * Replaces the notes. Durable when it resolves. One call at a time. With a store that lacks this method, a node
   * forgets its notes at a restart.
   */
  writeNotes?(notes: VolumeNotes): Promise<void>;

  /**
   * Appends the writes in order, with one sync for all of them. They are durable when it resolves. When it
   * rejects, none of them counts, and the caller may pass them again. One call at a time, unless
   * `takesBeside` allows more. Such calls settle in order, and when one rejects, all later ones reject too.
   * Each part of each write counts: a vote or a base can come without entries, and a vote without a new term. An entry replaces
   * the log from its index on, and a base discards all earlier writes' entries. Entries that would leave a gap reject the batch.
   * A write's `entries` need not be an array, so serialize `[...entries]`.
   * @param progressed may be called whenever a part of the work is on the disk. A leader steps down when its
   * disk reports no progress for `timing.stallMs`, so a store whose writes can take longer must call it.
   * @throws StorageError `full`, `failed`
   */
  write(batch: readonly LogWrite[], progressed?: () => void): Promise<void>;

  /**
   * Whether to write a batch of this size now, while other writes are in flight. If false, the caller waits
   * until they have ended, and writes the batch together with what has arrived meanwhile.
   */
  takesBeside(bytes: number): boolean;

  /**
   * Discards entries up to this index, as far as that is cheap: a later `open` may still return some of
   * them. Not durable when it resolves. May run during a write or a read.
   * @param keepAfter at most `upTo`, which is the default. `readEntries` must still return the entries after it,
   * until a later call discards them or the store is closed. A later `open` does not need them. It is enough to
   * discard only the entries up to `keepAfter`.
   */
  compact(upTo: LogIndex, keepAfter?: LogIndex): Promise<void>;

  /**
   * Consecutive entries from the durable entry at `from` on: at least one, and about `maxBytes` at most. Several
   * reads may run concurrently, also during a write. A leader uses it for followers that lack entries which were evicted from its
   * memory. With a store that lacks this method, it keeps more entries in memory and sends more snapshots.
   * @throws StorageError `failed`, also when it does not have the entry; `corrupt`
   */
  readEntries?(from: LogIndex, maxBytes: number): Promise<Entries>;

  /**
   * Calls `lost` once if the open log is deleted or replaced, so that the next `open` would not find its writes. The node then
   * writes nothing more until it restarts.
   * @returns a function that stops watching
   */
  watchForLoss?(lost: (reason: string) => void): () => void;

  /**
   * Makes the check of `watchForLoss` now, without a grace period.
   * @internal
   */
  isInPlace?(): Promise<boolean>;

  /** Waits for calls in flight, then releases the volume. May be called twice, and `open` may follow. */
  close(): Promise<void>;
}

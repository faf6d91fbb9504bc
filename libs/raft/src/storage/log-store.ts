import type { Entries, HardState, LogIndex } from '../core/entry.js';
import type { LogWrite } from '../core/effects.js';
import type { Rollback } from '../core/options.js';
import type { LogBase } from '../core/snapshot.js';

/**
 * The node and cluster that own a volume. The store writes this identity when the volume is first
 * used, and again when its node joins a cluster.
 */
export interface VolumeIdentity {
  readonly nodeId: string;
  /** A random id for each new volume. It tells an emptied volume from the node's old one. */
  readonly incarnation: string;
  /** The cluster's id. It is null until the node bootstraps or joins a cluster. */
  readonly clusterId: string | null;
}

/**
 * A member of another cluster that claims this node, or that uses the place of one of this node's
 * initial members.
 */
export interface Claimant {
  readonly nodeId: string;
  readonly clusterId: string;
  /** The claimant's `host:port`. It is null if the claimant's version does not report it. */
  readonly address: string | null;
  /**
   * How the clusters are related. It is present if one was restored or recovered from the other.
   * - `successor`: its cluster has replaced this node's. Only `forgetCluster` ends this claim.
   * - `predecessor`: this node's cluster has replaced its cluster, which had a leader afterwards.
   * - `witness`: a member of this node's own cluster, which the predecessor `clusterId` claims.
   */
  readonly kind?: 'successor' | 'predecessor' | 'witness';
}

/** What a node has learned from others about its own volume, and must remember after a restart. */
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
  /** A new volume has `{ term: 0, votedFor: null }`. */
  readonly hardState: HardState;
  /**
   * The entry before the first one in `entries`. A snapshot covers it. Its index and term are 0 if
   * the log starts with entry 1.
   */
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
  /**
   * The path of data that was moved aside in this volume. No empty cluster is then bootstrapped
   * with this node, because it would hide the loss. The node still joins a cluster, and starts from
   * a backup.
   * @internal
   */
  readonly formerData?: string | undefined;
}

/** A write that was incomplete when the process ended. It was never acknowledged. */
export interface TornWrite {
  readonly file: string;
  readonly offset: number;
  readonly bytes: number;
}

/**
 * Stores a node's identity, term, vote and log. "Durable" means that the data survives a power
 * loss, because Raft's safety depends on it. Test your own store with `logStoreSuite` from
 * `quorate/raft/testing`.
 *
 * An entry's data is binary, and an index needs 48 bits.
 *
 * A method rejects with a `StorageError`. While the store is not open, the code is `failed`.
 * The node never reads an error's message, but operators do. So `logStoreSuite` expects "is not
 * open" in that message, and the details that `open` and `adopt` describe.
 */
export interface LogStore {
  /**
   * Opens the volume, or creates it, and reads its content. If this call rejects, `RaftNode.open`
   * rejects with the same error.
   *
   * @throws StorageError `in-use` if the volume is open already. Only one node may use it.
   * @throws StorageError `foreign` if the volume belongs to another node. The message names that
   * node first, and then `nodeId`.
   * @throws StorageError `corrupt` if the data is damaged. The message names the file and offset.
   */
  open(nodeId: string): Promise<StoredState>;

  /**
   * The error of a failed start, with the steps that repair this volume if the store knows any.
   * @param snapshots the node's snapshot store
   * @internal
   */
  withRepairSteps?(error: unknown, nodeId: string, snapshots?: object): Promise<unknown>;

  /**
   * Stores the id of the cluster that the node bootstraps or joins. The id is durable when the call
   * resolves.
   *
   * While the log has no entries, a different id replaces the stored one. A node needs that if it
   * has voted for the node that bootstrapped a cluster, and that node then loses its disk. A store
   * may reject the replacement, but an operator must then empty this node's volume.
   *
   * @throws StorageError `foreign` if the log has entries of another cluster. The message names
   * "cluster OLD" first, and then "cluster NEW".
   */
  adopt(clusterId: string): Promise<void>;

  /**
   * Replaces the notes, which the next `open` returns. They are durable when the call resolves.
   * The node makes one call at a time.
   *
   * Without this method, a node forgets its notes at a restart.
   */
  writeNotes?(notes: VolumeNotes): Promise<void>;

  /**
   * Stores a batch of writes in their order. All of them are durable when the call resolves. One
   * sync for the whole batch is enough.
   *
   * Each part of a write can come without the others, so check all of them. For example, a vote
   * can come without entries, and without a new term.
   *
   * - `hardState`, unless it is null, replaces the term and the vote.
   * - `base`, unless it is null, discards all entries of earlier writes, also those with a higher
   *   index. The log continues after the base.
   * - `entries` replace the log from the index of the first one on. They need not be an array, so
   *   serialize `[...entries]`.
   * - `commit` is the `commitIndex` that the next `open` returns.
   *
   * If entries would leave a gap in the log, before the first of them or between two, reject the
   * whole batch.
   *
   * If the call rejects, no write of the batch counts. The node retries, and may pass the same
   * writes again.
   *
   * The node makes one call at a time, unless `takesBeside` allows more. Concurrent calls must
   * settle in their order, and when one rejects, all later ones must reject too.
   *
   * @param progressed reports that a part of the batch is on the disk. A leader steps down if its
   * disk makes no progress for `timing.stallMs`, so call this function if a write can take longer.
   * @throws StorageError `full` if the disk has no space, and `failed` for any other cause
   */
  write(batch: readonly LogWrite[], progressed?: () => void): Promise<void>;

  /**
   * Whether the node may write a batch of this size now, while other writes are in flight. A simple
   * store returns false. The node then waits until those writes have ended, and writes the batch
   * together with all that has arrived meanwhile.
   */
  takesBeside(bytes: number): boolean;

  /**
   * Frees the space of entries that a snapshot covers. It may run during a write or a read.
   *
   * The simplest correct store discards the entries up to `keepAfter`. A store may discard fewer,
   * such as only whole files, and the result need not be durable. So a later `open` may still
   * return some of these entries. Its `base` is the index and term of the last discarded entry.
   *
   * @param upTo the last entry that a later `open` does not need
   * @param keepAfter is at most `upTo`, which is its default. A follower still needs the entries
   * after it, so `readEntries` must return them until a later call discards them, or the store is
   * closed.
   */
  compact(upTo: LogIndex, keepAfter?: LogIndex): Promise<void>;

  /**
   * Reads consecutive entries, starting with the durable entry at `from`. Returns at least one
   * entry, and otherwise about `maxBytes` at most. Several reads may run concurrently, also during
   * a write.
   *
   * A leader calls this method for a follower that lacks entries which are no longer in memory.
   * Without it, a leader keeps more entries in memory, and sends more snapshots.
   *
   * @throws StorageError `failed` if the read fails, or the store does not have the entry
   * @throws StorageError `corrupt` if the data is damaged
   */
  readEntries?(from: LogIndex, maxBytes: number): Promise<Entries>;

  /**
   * Calls `lost` once if the open log is deleted or replaced, so that the next `open` would not
   * find its writes. The node then writes nothing more until it restarts.
   *
   * @returns a function that stops watching
   */
  watchForLoss?(lost: (reason: string) => void): () => void;

  /**
   * Makes the check of `watchForLoss` now, without a grace period.
   * @internal
   */
  isInPlace?(): Promise<boolean>;

  /**
   * Waits for the calls in flight, and then releases the volume. It may be called twice, and
   * `open` may follow.
   */
  close(): Promise<void>;
}

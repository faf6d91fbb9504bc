import type { LogIndex, Term } from '../core/entry.js';

/** A committed command, in the order of the log. */
export interface Command {
  readonly index: LogIndex;
  readonly term: Term;
  /** Part of a larger buffer with other commands. Copy bytes that you keep, or the whole buffer stays in memory. */
  readonly data: Uint8Array;
  /** The id of the `ClientSession` that it came through; undefined for a command without one. */
  readonly session?: number;
  /**
   * The time of the cluster, for states in which something expires. It is the same on every node and never goes back.
   * It advances only while a session is open or the result of a keyed command is kept, in steps of a second to a minute,
   * and stops while there is no leader. A node always sets it.
   */
  readonly clusterTimeMs?: number;
}

/**
 * The state that the cluster replicates. Every node applies the same commands in the same order, so `apply` must depend
 * only on the state and the command: no clock, no randomness, no I/O (paper §2).
 */
export interface StateMachine<Result> {
  /**
   * Applies one command and returns the result for its caller. If the command is invalid, return a result that says so:
   * an error that is thrown here stops the node, because its state can no longer be trusted. The option
   * `failedCommands` of `RaftNode.open` can change that.
   */
  apply(command: Command): Result;

  /**
   * Returns the current state in chunks of about 64 KiB. The node reads the first chunk at once. It reads the others
   * later, and applies commands in between: these must not change any chunk. So a generator copies the state before
   * its first `yield`. This method cannot be async.
   *
   * The node takes one snapshot at a time, and calls the iterator's `return` if it stops early. Without this method the
   * log is never compacted.
   */
  snapshot?(): Iterable<Uint8Array>;

  /** Starts to replace the state by that of a snapshot, which another node may have taken. */
  restore?(): Restoration;
}

/** Receives the chunks of a snapshot in their order. If it throws, the node stops. */
export interface Restoration {
  /** Takes the next chunk. */
  write(chunk: Uint8Array): void;
  /** All chunks were written. Replaces the state now, and not earlier. */
  finish(): void;
}

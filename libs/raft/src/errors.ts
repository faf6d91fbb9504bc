import type { LogIndex, NodeId, Term } from './core/entry.js';

/**
 * Whether the caller's write may have been applied. `not-applied` guarantees that it was not and never will be.
 * `unknown` means that it may have been applied, or may still be.
 */
export type Outcome = 'not-applied' | 'unknown';

/** The leader that this node knows, for callers that want to contact it directly. */
export interface LeaderHint {
  readonly id: NodeId;
  /** `host:port` of its peer port; empty while this node has not received the leader's membership. */
  readonly address: string;
  readonly attributes: Readonly<Record<string, string>>;
}

/** The kind of failure. The error's message explains it and says what to do. */
export type RaftErrorCode =
  | 'not-leader'
  | 'no-leader'
  | 'not-bootstrapped'
  | 'already-bootstrapped'
  | 'transfer-in-progress'
  | 'transfer-failed'
  | 'change-in-progress'
  | 'configuration-changed'
  | 'address-in-use'
  | 'removed'
  | 'not-a-voter'
  | 'unknown-member'
  | 'last-voter'
  | 'overloaded'
  | 'leadership-lost'
  | 'command-failed'
  | 'session-expired'
  | 'session-sequence'
  | 'key-reused'
  /** The program of a member, or of a node that is to be added, lacks a feature. */
  | 'older-member'
  /** A migration of typed state has stopped programs that lack it, such as this one. */
  | 'older-program'
  /** A migration of this program threw, with its error as the `cause`, or a needed one is missing. */
  | 'migration-failed'
  /** When a log of action calls switched to changes, this replica's typed state differed from that of the others. */
  | 'state-differs'
  /** A change would grow a named state, and the store is full. */
  | 'quota-exceeded'
  /** The action had a `fence`, and the grant with that token no longer holds the lock. */
  | 'lock-lost'
  | 'deadline'
  | 'stale'
  | 'aborted'
  | 'storage-fault'
  | 'peer-unreachable'
  | 'peer-mismatch'
  | 'cluster-mismatch'
  | 'stopped'
  | 'invalid-argument';

/** What a failure means for the caller. */
export interface RaftErrorDetails {
  readonly outcome: Outcome;
  /** Whether the same call may succeed later, unchanged. */
  readonly retryable: boolean;
  readonly leader?: LeaderHint | null;
  readonly entry?: FailedEntry | null;
  readonly cause?: unknown;
}

/** The log entry of a failed command. */
export interface FailedEntry {
  readonly index: LogIndex;
  readonly term: Term;
}

/** An error can have only one class. So an error of a framework counts as a RaftError too if it has this property. */
export const alsoRaftError = Symbol('RaftError');

/** The error of every failed call on a node. `outcome` says whether a write may have been applied. */
export class RaftError extends Error {
  readonly code: RaftErrorCode;
  readonly outcome: Outcome;
  readonly retryable: boolean;
  readonly leader: LeaderHint | null;
  /** The command that the state machine could not apply. null for all other errors. */
  readonly entry: FailedEntry | null;

  /** @internal */
  static override [Symbol.hasInstance](value: unknown): boolean {
    if (Function.prototype[Symbol.hasInstance].call(this, value)) return true;
    return this === RaftError && value instanceof Object && alsoRaftError in value;
  }

  constructor(code: RaftErrorCode, message: string, details: RaftErrorDetails) {
    super(message, details.cause === undefined ? {} : { cause: details.cause });
    this.name = 'RaftError';
    this.code = code;
    this.outcome = details.outcome;
    this.retryable = details.retryable;
    this.leader = details.leader ?? null;
    this.entry = details.entry ?? null;
  }
}

/**
 * Throw this from `apply` to reject one command, before you change anything. The reason may depend only on the state and
 * the command. The node continues, and the caller gets `command-failed` with the outcome `not-applied`.
 *
 * The `cause` of the caller's error is a copy of this error. Its own `cause` has the fields of the
 * cause that you passed, if their JSON has at most 2,000 characters. Snapshots do not store those
 * fields, so a retry with an idempotency key may get only the name and the message.
 */
export class RefusedCommandError extends Error {
  override name = 'RefusedCommandError';
}

/**
 * Throw this from `apply` when this node cannot apply a command, but other members may be able to: for example a
 * command of a newer version. It stops the node.
 */
export class CannotApplyError extends Error {
  constructor(message: string, cause?: unknown) {
    super(message, cause === undefined ? {} : { cause });
    this.name = 'CannotApplyError';
  }
}

/**
 * `in-use`: another process has the volume open. `foreign`: it belongs to another node or cluster. `corrupt`: its
 * data is corrupt or missing. `full`: the disk is full. `failed`: any other error of the system.
 */
export type StorageErrorCode = 'in-use' | 'foreign' | 'corrupt' | 'full' | 'failed';

/** An error of a volume or a snapshot store. The message names the file, and the offset of any corruption. */
export class StorageError extends Error {
  readonly code: StorageErrorCode;

  constructor(code: StorageErrorCode, message: string, cause?: unknown) {
    super(message, cause === undefined ? {} : { cause });
    this.name = 'StorageError';
    this.code = code;
  }
}

/** An error of a call that has changed nothing, and that a repeat would meet again. */
export function refusal(code: RaftErrorCode, message: string): RaftError {
  return new RaftError(code, `${message} Nothing was changed.`, {
    outcome: 'not-applied',
    retryable: false,
  });
}

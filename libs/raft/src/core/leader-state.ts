import type { Member } from './configuration.js';
import type { LogIndex, NodeId } from './entry.js';
import type { EntryList } from './entry-list.js';
import type { EntryBatch } from './entry-batch.js';
import type { Progress } from './progress.js';
import { Reads } from './read-index-queue.js';

/** A leadership transfer in progress (thesis §3.10). */
export interface Transfer {
  /** Id of the caller's request. */
  readonly id: number;
  to: NodeId;
  /** Whether the caller has chosen the target, so that the leader must not choose another. */
  readonly isNamed: boolean;
  /** The transfer fails at this time. */
  readonly deadline: number;
  /** The targets to which TimeoutNow was sent. Each of them may win. */
  readonly asked: NodeId[];
}

/** The no-op that a quorum must store before a change of voters. See `quorum-check.ts`. */
export interface QuorumCheck {
  readonly index: LogIndex;
  /** Confirmations count until this time. */
  readonly deadline: number;
}

/** Compared by identity: `nonMembers` is this object exactly while it is empty. */
export const noMembers: readonly Member[] = [];

/**
 * The state that a node has only while it is the leader (paper figure 2, "volatile state on leaders"). Each
 * leadership gets a new object, so no state of an earlier one can affect it.
 */
export class Leadership {
  /** The replication to each other member of the current and the outgoing configuration, and of `nonMembers`. */
  readonly progress = new Map<NodeId, Progress>();
  readonly reads = new Reads();
  /** The quorum checks in progress, keyed by the set of voters after the requested change. */
  readonly checks = new Map<string, QuorumCheck>();
  transfer: Transfer | null = null;
  /**
   * Whether TimeoutNow was sent in this term. Its target may win at any later time of the term, whatever its voters
   * have promised, so the leader must not rely on a lease any more.
   */
  sentTimeoutNow = false;
  /** The leader also replicates to removed members until they learn of their removal, and to new voters that it checks. */
  nonMembers: readonly Member[] = noMembers;
  /** Whether this leader cannot replicate to a quorum. See `replication-stall.ts`. */
  isStalled = false;
  /** The latest time at which the commit index advanced, to `lastCommitIndex`, or no entry was waiting. */
  waitsSince = 0;
  lastCommitIndex: LogIndex = -1;
  /** The time of the latest step, and how long this process has been paused since `waitsSince`. */
  steppedAt = 0;
  pausedMs = 0;
  /** The peers that were disconnected while commits were overdue. */
  readonly interrupted = new Set<NodeId>();

  constructor(
    /**
     * Index of this leader's first entry. Until it is committed, the leader does not know which entries of earlier
     * terms are committed (paper §5.4.2).
     */
    readonly termStart: LogIndex,
    /** When to send the next heartbeats. */
    public heartbeatDeadline: number,
    /**
     * CheckQuorum assumes a contact at this time if there was no later one. This gives the followers time to respond after an
     * election, a change of voters, or a pause of the leader's process.
     */
    public assumedContactAt: number,
    /** Size of all uncommitted entries in the log, including those of earlier terms. */
    public uncommittedBytes: number,
  ) {}

  appended({ size }: EntryBatch): void {
    this.uncommittedBytes += size;
  }

  committed({ size }: EntryList): void {
    this.uncommittedBytes -= size;
  }
}

import type { LogIndex, NodeId } from './entry.js';
import type { ProgressState } from './event.js';
import { Freshness } from './freshness.js';
import { assertInvariant } from './invariant.js';
import type { HeartbeatResponse } from './message.js';
import type { Limits } from './options.js';
import type { OutgoingSnapshot } from './outgoing-snapshot.js';
import { ReadAhead } from './read-ahead.js';

/** The part of a follower's promise on which the leader relies, because clocks may differ (thesis §6.4.1). */
const leaseShare = 0.9;

/**
 * The leader's view of the replication to one follower (paper figure 2: nextIndex, matchIndex).
 *
 * - `probe`: the leader does not know where the logs match. It sends one append request with entries, and waits
 *   for the response.
 * - `replicate`: the logs match up to `match`. Requests are pipelined within the limits of `Limits`.
 * - `snapshot`: the follower needs entries that the log has compacted. It receives a snapshot, and no
 *   append requests.
 *
 * Invariant: 0 <= match < next <= last index of the leader's log + 1.
 */
export class Progress {
  state: ProgressState = 'probe';
  /** The follower durably has the leader's log up to this index. Never decreases within a session. */
  match: LogIndex = 0;
  /** For reports only: `match`, or that of the previous session until the follower has responded in this one. */
  lastKnownMatch: LogIndex = 0;
  /** The latest time at which the follower was caught up in this session: it has acknowledged all entries that were committed by then. */
  caughtUpAt = -Infinity;
  /** For reports only: the follower has said that it was rolled back, and has not caught up since. */
  isRolledBack = false;
  /** The follower's latest heartbeat response has reported a storage fault. */
  cannotStore = false;
  /** The highest commit index that was sent in an append request. */
  commitSent: LogIndex = 0;
  /** Clients of the follower may wait until it has applied the entries up to this index. */
  awaited: LogIndex = 0;
  /** Time of the last message from the follower in this term; -Infinity for none. */
  lastContact = -Infinity;
  /**
   * The commit index at the latest heartbeat, Infinity before the first. A learner has caught up when `match`
   * reaches it, that is when it lags by less than a heartbeat interval.
   */
  catchUpTarget = Infinity;
  /**
   * Set for a server outside the committed configuration. The leader stops replicating to it at the time
   * `deadline`, or when it has the entry at `index`, which removes it.
   */
  removal: { readonly index: LogIndex; readonly deadline: number } | null = null;
  /** The highest read position that the follower has confirmed. */
  readPosition = 0;
  /** The snapshot that is being sent. Not null exactly while the state is `snapshot`. */
  outgoing: OutgoingSnapshot | null = null;
  readonly readAhead = new ReadAhead();
  /** The follower has needed entries that were evicted from memory, and has not reached `catchUpTarget` since. */
  isCatchingUp = false;
  /** Time at which the latest acknowledged heartbeat was sent, on the leader's lease clock. */
  confirmedAt = -Infinity;
  /** Until this time of the leader's lease clock, the follower elects no other leader. */
  leaseUntil = -Infinity;
  /** The follower's lease clock in its latest heartbeat response. The next heartbeat echoes it. */
  clock = 0;
  /**
   * Last index and size of each pipelined request without a response, oldest first. Both lists are empty unless
   * the state is `replicate`.
   */
  private readonly inflight: LogIndex[] = [];
  private readonly inflightSizes: number[] = [];
  /** Sum of `inflightSizes`. */
  inflightBytes = 0;
  /** In the state `probe`: whether a request is in flight. Otherwise false. */
  private probing = false;
  /** Whether an append response has arrived since the last heartbeat, or no request was in flight. If false, a request may be lost. */
  private answered = true;
  /** Whether to send a request even without new entries, because an earlier request or its response may be lost. */
  private mustRetry = false;
  private retriedAt = -Infinity;
  private freshness = new Freshness();

  constructor(
    readonly id: NodeId,
    /** Index of the next entry to send. */
    public next: LogIndex,
    /** The follower echoes it, so that the leader can recognize responses from an earlier session as stale. */
    public session: number,
  ) {}

  get inflightCount(): number {
    return this.state === 'replicate' ? this.inflight.length : Number(this.probing);
  }

  /** Whether the follower durably has the entry at `index`, and has responded after the time `since`. */
  hasStored(index: LogIndex, since: number): boolean {
    return this.match >= index && this.lastContact > since;
  }

  /** Whether another request may have entries. A follower with a storage fault would drop them. */
  hasRoom({ maxInflight, maxInflightBytes }: Limits): boolean {
    if (this.probing || this.cannotStore) return false;
    return this.inflight.length < maxInflight && this.inflightBytes < maxInflightBytes;
  }

  /** Whether an append request should be sent now. */
  needsRequest(lastIndex: LogIndex, commit: LogIndex, limits: Limits): boolean {
    if (this.state === 'snapshot') return false;
    if (this.mustRetry) return true;
    if (this.state === 'probe') return !this.probing;
    if (this.next <= lastIndex) return this.hasRoom(limits);
    return this.commitSent < commit;
  }

  /** Whether a request without entries may be delayed: it only carries a commit index that no client waits for. */
  get canWait(): boolean {
    return this.state === 'replicate' && !this.mustRetry && this.awaited <= this.commitSent;
  }

  /** @param bytes size of the request's entries */
  sent(lastOfRequest: LogIndex, bytes: number, commit: LogIndex): void {
    this.commitSent = Math.max(this.commitSent, commit);
    this.mustRetry = false;
    if (this.state === 'probe') this.probing = true;
    else if (lastOfRequest >= this.next) {
      this.next = lastOfRequest + 1;
      this.inflight.push(lastOfRequest);
      this.inflightSizes.push(bytes);
      this.inflightBytes += bytes;
    }
    this.assertInvariants();
  }

  /** The follower has acknowledged the leader's log up to `match`. */
  matched(match: LogIndex): void {
    this.answered = true;
    this.match = Math.max(this.match, match);
    this.lastKnownMatch = this.match;
    this.next = Math.max(this.next, this.match + 1);
    while ((this.inflight[0] ?? Infinity) <= this.match) {
      this.inflight.shift();
      this.inflightBytes -= this.inflightSizes.shift() ?? 0;
    }
    if (this.state === 'probe') {
      this.state = 'replicate';
      this.next = this.match + 1;
      this.probing = false;
    }
    this.assertInvariants();
  }

  /** Whether the rejection of a request with this `prevIndex` is late or a duplicate, and must be ignored. */
  isStaleRejection(prevIndex: LogIndex): boolean {
    if (this.state === 'snapshot') return true;
    return this.state === 'probe' ? prevIndex !== this.next - 1 : prevIndex <= this.match;
  }

  /** The follower has rejected a request. Probes again, from the last index at which the logs may match. */
  rejected(mayMatch: LogIndex): void {
    this.next = Math.max(this.match, mayMatch) + 1;
    this.lastKnownMatch = this.match;
    this.become('probe');
    this.assertInvariants();
  }

  /** The follower may have restarted with an older log. Nothing that it has acknowledged counts until it acknowledges it again. */
  confirmAgain(session: number): void {
    if (this.state === 'replicate') this.next = this.match + 1;
    this.session = session;
    this.match = 0;
    this.freshness = new Freshness();
    this.caughtUpAt = -Infinity;
    // A transfer that has made progress continues, even if there is a newer snapshot.
    if (this.outgoing !== null && this.outgoing.offset > 0) this.outgoing.reconnected();
    else this.endSnapshot();
    this.assertInvariants();
  }

  beginSnapshot(outgoing: OutgoingSnapshot): void {
    this.become('snapshot');
    this.outgoing = outgoing;
    this.readAhead.release();
  }

  /** The follower has the snapshot or does not need it any more. The entries after it are in the log. */
  endSnapshot(): void {
    this.become('probe');
    this.outgoing = null;
  }

  heartbeatSent(commit: LogIndex, now: number): void {
    this.answered = this.inflight.length === 0;
    if (this.match >= this.catchUpTarget) this.isCatchingUp = false;
    this.catchUpTarget = commit;
    this.freshness.note(commit, now);
    this.caughtUpAt = this.freshness.asOf(this.match);
  }

  /**
   * When it received the heartbeat, the follower accepted this node as its leader. Its lease counts from the time
   * at which the heartbeat was sent, because the leader does not know when it arrived.
   */
  confirmed({ readPosition, sentAt, holdMs, clock, cannotStore }: HeartbeatResponse): void {
    this.readPosition = Math.max(this.readPosition, readPosition);
    this.confirmedAt = Math.max(this.confirmedAt, sentAt);
    if (holdMs > 0) this.leaseUntil = Math.max(this.leaseUntil, sentAt + holdMs * leaseShare);
    this.clock = clock;
    this.cannotStore = cannotStore === true;
    if (sentAt > 0) this.isRolledBack = false;
  }

  /**
   * The follower has responded to a heartbeat, so a request that is still unanswered may be lost. It may also be slow, so
   * the retry repeats no entries: its response shows what the follower lacks. Reads cause many heartbeats, and a follower
   * with a full disk queues a response to each retry, so there is at most one per `intervalMs`.
   */
  heartbeatAnswered(now: number, intervalMs: number): void {
    this.readAhead.isPaused = false;
    const mayBeLost = this.probing || (!this.answered && this.inflight.length > 0);
    if (!mayBeLost || now < this.retriedAt + intervalMs) return;
    this.mustRetry = true;
    this.retriedAt = now;
  }

  private assertInvariants(): void {
    assertInvariant(this.match < this.next, 'match < next');
    assertInvariant(this.inflightBytes >= 0, 'inflightBytes >= 0');
  }

  private become(state: ProgressState): void {
    this.state = state;
    this.inflight.length = 0;
    this.inflightSizes.length = 0;
    this.inflightBytes = 0;
    this.probing = false;
    this.answered = true;
  }
}

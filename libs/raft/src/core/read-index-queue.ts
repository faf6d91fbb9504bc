import type { LogIndex, NodeId } from './entry.js';

/** A read that waits for its read index. */
export interface ReadTicket {
  readonly id: number;
  /** The follower that has forwarded the read; null for a read of this node. */
  readonly from: NodeId | null;
}

/** Reads that are confirmed by the same heartbeats (thesis §6.4). */
interface Round {
  /** The round is confirmed when a quorum has acknowledged heartbeats with this read position or a later one. */
  readonly position: number;
  readonly index: LogIndex;
  readonly tickets: readonly ReadTicket[];
}

/** A round that is unconfirmed for this long no longer delays the next one. On a local network, rounds do not overlap. */
const roundSpacingMs = 10;
/**
 * Followers that confirm a round within this time get the next one alone. Between distant nodes all
 * are asked, because there the faster of two responses saves more than the messages cost.
 */
const fastRoundMs = 1;
/** The limit of unconfirmed rounds, so that a leader without a quorum sends no flood of heartbeats. */
const maxRounds = 8;

/**
 * The leader's queue of ReadIndex requests (linearizable reads). A round of heartbeats confirms the leadership for all reads
 * that started before it. Positions only increase, so a response to an old heartbeat can never confirm a newer read.
 */
export class Reads {
  /** Position of the latest round. Every heartbeat contains it. */
  position = 0;
  /**
   * The followers that have quickly confirmed the last round, and are enough for the next; null if
   * it must ask all. While a round is unconfirmed, these are the only ones that it has asked.
   */
  fastFollowers: readonly NodeId[] | null = null;
  private waiting: ReadTicket[] = [];
  /** The unconfirmed rounds, oldest first. */
  private rounds: Round[] = [];
  private lastRoundAt = 0;

  get count(): number {
    return this.rounds.reduce((sum, { tickets }) => sum + tickets.length, this.waiting.length);
  }

  add(ticket: ReadTicket): void {
    this.waiting.push(ticket);
  }

  /**
   * When another round starts beside the unconfirmed ones, for waiting reads or to ask the other
   * followers. Infinity if only an input can start the next round.
   */
  get overlapAt(): number {
    const { waiting, rounds } = this;
    const isWanted = waiting.length > 0 || this.fastFollowers !== null;
    const mayOverlap = isWanted && rounds.length > 0 && rounds.length < maxRounds;
    return mayOverlap ? this.lastRoundAt + roundSpacingMs : Infinity;
  }

  wantsRound(now: number): boolean {
    return this.rounds.length === 0 ? this.waiting.length > 0 : now >= this.overlapAt;
  }

  /** Starts a round with all waiting reads, whose read index is `index`. Heartbeats must be sent after this. */
  startRound(index: LogIndex, now: number): void {
    if (this.rounds.length > 0) this.fastFollowers = null;
    this.rounds.push({ position: ++this.position, index, tickets: this.waiting });
    this.waiting = [];
    this.lastRoundAt = now;
  }

  /** Ends and returns the oldest round if a quorum has confirmed its position or a later one, otherwise returns null. */
  finishRound(confirmed: number): Round | null {
    const [oldest] = this.rounds;
    if (oldest === undefined || confirmed < oldest.position) return null;
    this.rounds.shift();
    return oldest;
  }

  /** Call this after `finishRound`, with the followers that have confirmed that round. */
  confirmedBy(followers: readonly NodeId[], now: number): void {
    const isFast = this.rounds.length === 0 && now - this.lastRoundAt <= fastRoundMs;
    this.fastFollowers = isFast ? followers : null;
  }

  /** Removes and returns all reads that are still waiting. */
  takeAll(): readonly ReadTicket[] {
    const all = [...this.rounds.flatMap(({ tickets }) => tickets), ...this.waiting];
    this.rounds = [];
    this.waiting = [];
    return all;
  }
}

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

/**
 * The leader's queue of ReadIndex requests (linearizable reads). One round of heartbeats at a time confirms the leadership for
 * all reads that started before it. Positions only increase, so a response to an old heartbeat can never confirm a newer read.
 */
export class Reads {
  /** Position of the latest round. Every heartbeat contains it. */
  position = 0;
  private waiting: ReadTicket[] = [];
  private round: Round | null = null;

  get count(): number {
    return this.waiting.length + (this.round?.tickets.length ?? 0);
  }

  add(ticket: ReadTicket): void {
    this.waiting.push(ticket);
  }

  /** Whether a new round should start: there are waiting reads and no unconfirmed round. */
  get wantsRound(): boolean {
    return this.round === null && this.waiting.length > 0;
  }

  /** Starts a round with all waiting reads, whose read index is `index`. Heartbeats must be sent after this. */
  startRound(index: LogIndex): void {
    this.round = { position: ++this.position, index, tickets: this.waiting };
    this.waiting = [];
  }

  /** Ends and returns the round if a quorum has confirmed its position or a later one, otherwise returns null. */
  finishRound(confirmed: number): Round | null {
    if (this.round === null || confirmed < this.round.position) return null;
    const { round } = this;
    this.round = null;
    return round;
  }

  /** Removes and returns all reads that are still waiting. */
  takeAll(): readonly ReadTicket[] {
    const all = [...(this.round?.tickets ?? []), ...this.waiting];
    this.round = null;
    this.waiting = [];
    return all;
  }
}

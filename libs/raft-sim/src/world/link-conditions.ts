import type { Message, NodeId } from '@quorate/raft';
import type { Random, Span } from '../time/random.js';
import type { Timeline } from '../time/timeline.js';

/** Delay, loss and corruption of messages. */
export interface Conditions {
  readonly delayMs: Span;
  /** Probability that a message may overtake earlier ones on its connection. */
  readonly overtakeChance: number;
  readonly lossChance: number;
  /**
   * Probability that a message arrives twice. Forwarded writes never do: a connection delivers them at most
   * once.
   */
  readonly duplicateChance: number;
  /** Probability that a message is delayed by `lateMs` in addition. */
  readonly lateChance: number;
  readonly lateMs: Span;
  /** Probability that a byte of a message is corrupted. */
  readonly noiseChance: number;
}

export const calm: Conditions = {
  delayMs: [0.2, 2],
  overtakeChance: 0,
  lossChance: 0,
  duplicateChance: 0,
  lateChance: 0,
  lateMs: [0, 0],
  noiseChance: 0,
};

/** Blocks messages between some nodes. */
export interface Barrier {
  /** `cut`: blocked messages are lost. `clogged`: they arrive when the barrier is removed. */
  readonly mode: 'cut' | 'clogged';
  blocks(from: NodeId, to: NodeId): boolean;
}

/** Whether a message stalls its connection: as after a TCP segment that never arrives, no later message passes. */
export type Stall = (from: NodeId, to: NodeId, message: Message, bytes: number) => boolean;

/** One direction of a connection. */
export interface Lane {
  /** Virtual time at which the last of the messages that keep their order arrives. */
  busyUntil: number;
}

interface Held {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly lane: Lane;
  readonly arrive: () => void;
}

/** Simulates the links between nodes: delay, reordering, loss and blocked links. */
export class LinkConditions {
  readonly stalls = new Set<Stall>();
  /** Probability that a message is delayed for so long that it may outlive its connection and both processes. */
  outliveChance = 0;
  private readonly barriers = new Set<Barrier>();
  private readonly storms = new Set<Conditions>();
  private held: Held[] = [];

  constructor(
    private usual: Conditions,
    protected readonly timeline: Timeline,
    protected readonly random: Random,
  ) {}

  get conditions(): Conditions {
    return [...this.storms].at(-1) ?? this.usual;
  }

  raise(barrier: Barrier): void {
    this.barriers.add(barrier);
  }

  remove(barrier: Barrier): void {
    this.barriers.delete(barrier);
    const waiting = this.held;
    this.held = [];
    for (const { from, to, lane, arrive } of waiting) this.travel(from, to, lane, arrive);
  }

  startStorm(conditions: Conditions): void {
    this.storms.add(conditions);
  }

  endStorm(conditions: Conditions): void {
    this.storms.delete(conditions);
  }

  /** Ends all disturbances: messages are no longer lost, late, duplicated, corrupted or blocked. */
  heal(): void {
    this.storms.clear();
    this.stalls.clear();
    this.usual = calm;
    for (const barrier of [...this.barriers]) this.remove(barrier);
  }

  passes(from: NodeId, to: NodeId): boolean {
    return this.barrier(from, to) === undefined;
  }

  travel(from: NodeId, to: NodeId, lane: Lane, arrive: () => void): void {
    this.timeline.at(this.arrival(lane), () => {
      const barrier = this.barrier(from, to);
      if (barrier === undefined) arrive();
      else if (barrier.mode === 'clogged') this.held.push({ from, to, lane, arrive });
    });
  }

  /** Like `travel`, for a message. A subclass can treat each one differently. */
  carry(from: NodeId, to: NodeId, lane: Lane, arrive: () => void, _message: Message): void {
    this.travel(from, to, lane, arrive);
  }

  protected arrival(lane: Lane): number {
    const { random, timeline } = this;
    const { delayMs, overtakeChance, lateChance, lateMs } = this.conditions;
    const usual = timeline.now + random.between(delayMs);
    if (random.chance(lateChance)) return usual + random.between(lateMs);
    if (random.chance(overtakeChance)) return usual;
    lane.busyUntil = Math.max(lane.busyUntil, usual);
    return lane.busyUntil;
  }

  private barrier(from: NodeId, to: NodeId): Barrier | undefined {
    for (const barrier of this.barriers) if (barrier.blocks(from, to)) return barrier;
    return undefined;
  }
}

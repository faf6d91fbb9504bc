import type { Message, NodeId } from '@quorate/raft';
import { laneOf, messageFrame } from '@quorate/raft/internals';
import type { Random, Span } from '../time/random.js';
import type { Timeline } from '../time/timeline.js';
import { calm, type Lane, LinkConditions } from '../world/link-conditions.js';

export interface Distance {
  /** Each pair of nodes gets a fixed one-way delay from this range. */
  readonly delayMs: Span;
  /** The bandwidth of each connection. */
  readonly bytesPerMs: number;
}

/** Enough that each acknowledgement of the remote node arrives more than a heartbeat interval after the commit. */
const remoteExtraMs = 100;

/** Links with a fixed delay and a limited bandwidth. Control messages have their own connection, so no data delays them. */
export class DistantLinks extends LinkConditions {
  /** The bytes of all data messages so far, by receiver. */
  readonly bytesTo = new Map<NodeId, number>();
  /** A node that is further away than all others. It receives at any bandwidth, so that only the delay holds it back. */
  remote: NodeId | null = null;
  private readonly delays = new Map<string, number>();
  /** When each connection will have transmitted the data that waits. */
  private readonly idleAt = new WeakMap<Lane, number>();

  constructor(
    readonly distance: Distance,
    timeline: Timeline,
    random: Random,
  ) {
    super(calm, timeline, random);
  }

  override carry(from: NodeId, to: NodeId, lane: Lane, arrive: () => void, message: Message): void {
    if (laneOf(message.type) === 'control' || to === this.remote) {
      return this.travel(from, to, lane, arrive);
    }
    const { timeline, distance } = this;
    const { length } = messageFrame(message);
    this.bytesTo.set(to, (this.bytesTo.get(to) ?? 0) + length);
    const idleAt =
      Math.max(timeline.now, this.idleAt.get(lane) ?? 0) + length / distance.bytesPerMs;
    this.idleAt.set(lane, idleAt);
    timeline.at(idleAt, () => this.travel(from, to, lane, arrive));
  }

  override travel(from: NodeId, to: NodeId, lane: Lane, arrive: () => void): void {
    const pair = [from, to].sort().join();
    const delayMs = this.delays.get(pair) ?? this.random.between(this.distance.delayMs);
    this.delays.set(pair, delayMs);
    const isRemote = from === this.remote || to === this.remote;
    const travelMs = isRemote ? this.distance.delayMs[1] + remoteExtraMs : delayMs;
    this.timeline.after(travelMs, () => super.travel(from, to, lane, arrive));
  }
}

import type { CoreEvent } from '../../core/event.js';
import type { DroppedEvents, RaftEvent, RunnerEvent } from '../event.js';
import { Feeds } from './feed.js';
import { Ring } from './ring.js';

const defaultCapacity = 4096;

/** The events after a given one. */
export interface LaterEvents {
  /** Oldest first. */
  readonly events: readonly RaftEvent[];
  /** Number of events that are no longer stored, so they are missing before the first one in `events`. */
  readonly dropped: number;
}

/** The latest events of a node. A slow reader misses events; it never delays the node. */
export class EventRing {
  private readonly ring: Ring<RaftEvent>;
  private readonly feeds = new Feeds<RaftEvent | DroppedEvents>();

  constructor(
    private readonly now: () => number,
    capacity = defaultCapacity,
  ) {
    this.ring = new Ring(capacity);
  }

  push(event: CoreEvent | RunnerEvent): void {
    this.ring.push({ ...event, seq: this.lastSeq + 1, at: this.now(), time: Date.now() });
    this.feeds.wake();
  }

  /** `seq` of the latest event; 0 before the first. */
  get lastSeq(): number {
    return this.ring.lastSeq;
  }

  /** The events after `seq`, at most `limit`. */
  after(seq: number, limit: number): LaterEvents {
    const { items, dropped } = this.ring.after(seq, limit);
    return { events: items, dropped };
  }

  /** @param since the first `seq` to read; by default that of the next event */
  read(since?: number, signal?: AbortSignal): AsyncIterableIterator<RaftEvent | DroppedEvents> {
    let readUpTo = Math.min((since ?? Infinity) - 1, this.lastSeq);
    const pull = (): RaftEvent | DroppedEvents | undefined => {
      const { items, dropped, seq } = this.ring.after(readUpTo, 1);
      readUpTo = dropped > 0 ? readUpTo + dropped : seq;
      return dropped > 0 ? { type: 'dropped', count: dropped } : items[0];
    };
    return this.feeds.open(pull, signal);
  }

  /** Readers can still read the stored events, and then end. */
  close(): void {
    this.feeds.close();
  }
}

import type { CoreEvent } from '../../core/event.js';
import type { DroppedEvents, RaftEvent, RunnerEvent } from '../event.js';
import { Feeds } from './feed.js';
import { Ring } from './ring.js';

const defaultCapacity = 4096;

/** The work of clients causes any number of these events. */
const routineTypes = new Set<RaftEvent['type']>([
  'log-compacted',
  'session-closed',
  'session-opened',
  'sessions-expired',
  'snapshot-taken',
]);

/** The events after a given one. */
export interface LaterEvents {
  /** Oldest first. */
  readonly events: readonly RaftEvent[];
  /** Number of events that are no longer stored, so they are missing before or between those in `events`. */
  readonly dropped: number;
}

/** The latest events of a node. A slow reader misses events; it never delays the node. */
export class EventRing {
  private readonly ring: Ring<RaftEvent>;
  /** All events but the routine ones are also stored here, where a busy cluster does not push them out. */
  private readonly notable: Ring<RaftEvent>;
  private readonly feeds = new Feeds<RaftEvent | DroppedEvents>();

  constructor(
    private readonly now: () => number,
    capacity = defaultCapacity,
  ) {
    this.ring = new Ring(capacity);
    this.notable = new Ring(capacity);
  }

  push(event: CoreEvent | RunnerEvent): void {
    const stamped = { ...event, seq: this.lastSeq + 1, at: this.now(), time: Date.now() };
    this.ring.push(stamped);
    if (!routineTypes.has(event.type)) this.notable.push(stamped);
    this.feeds.wake();
  }

  /** `seq` of the latest event; 0 before the first. */
  get lastSeq(): number {
    return this.ring.lastSeq;
  }

  /** The events after `seq`, at most `limit`. */
  after(seq: number, limit: number): LaterEvents {
    const { items, dropped } = this.ring.after(seq, limit);
    if (dropped === 0) return { events: items, dropped };
    const notable = this.notable.after(0, Infinity).items;
    const older = notable.filter((event) => event.seq > seq && event.seq <= seq + dropped);
    const events = [...older, ...items].slice(0, limit);
    return { events, dropped: (events.at(-1)?.seq ?? seq) - seq - events.length };
  }

  /** @param since the first `seq` to read; by default that of the next event */
  read(since?: number, signal?: AbortSignal): AsyncIterableIterator<RaftEvent | DroppedEvents> {
    let readUpTo = Math.min((since ?? Infinity) - 1, this.lastSeq);
    const pull = (): RaftEvent | DroppedEvents | undefined => {
      const { events, dropped } = this.after(readUpTo, 1);
      readUpTo += dropped > 0 ? dropped : events.length;
      return dropped > 0 ? { type: 'dropped', count: dropped } : events[0];
    };
    return this.feeds.open(pull, signal);
  }

  /** Readers can still read the stored events, and then end. */
  close(): void {
    this.feeds.close();
  }
}

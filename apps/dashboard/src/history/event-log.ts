import type { EventBatch, EventHead, EventType, NodeEvent, Resume } from '@quorate/contract';
import { Series } from './series.js';

/** An event, or a gap where events are missing. */
export type EventLogEntry = { readonly key: string; readonly node: string; readonly t: number } & (
  | {
      readonly kind: 'event';
      /** The run of the process that reported it. */
      readonly run: string;
      readonly event: EventHead;
    }
  | { readonly kind: 'gap'; readonly missing: number }
);

/** Entries kept of each node. */
export const capacity = 5_000;

/** A node that cannot win repeats its pre-vote for as long as an outage lasts. So many of these events in a row stay. */
const keptPreVoteEvents = 100;
/** Further ones are removed after this time, ms. Otherwise they would push out the cause of the outage. */
const repeatsKeptMs = 60_000;

/** The work of clients causes any number of these events. Only those among a node's latest 1,000 events stay. */
const routineTypes: ReadonlySet<string> = new Set<EventType>([
  'log-compacted',
  'session-closed',
  'session-opened',
  'sessions-expired',
  'snapshot-taken',
]);
const routineKeptFor = 1_000;

function belongsToPreVote({ type, preVote, role }: NodeEvent): boolean {
  return (
    preVote === true ||
    type === 'election-timeout' ||
    role === 'pre-candidate' ||
    role === 'follower'
  );
}

/** The events of one node in their order, with gaps where some are missing. */
export class NodeEventLog {
  readonly entries = new Series<EventLogEntry>(capacity, (kept, entry, newest) =>
    this.#isOutdated(entry, newest) ? kept : null,
  );
  readonly #repeats = new WeakSet<EventLogEntry>();
  #preVoteEvents = 0;
  #run: string | null = null;
  /** Sequence number of the last event of this run; null before the first. */
  #seq: number | null = null;

  constructor(readonly node: string) {}

  /** The position from which to continue after a lost connection. */
  get cursor(): Resume {
    return { run: this.#run, seq: this.#seq ?? 0 };
  }

  /**
   * Adds new events and returns their number. Known events are ignored.
   * @param timeOf page time of an event
   */
  accept(batch: EventBatch, timeOf = (event: EventHead): number => event.time): number {
    if (batch.run !== this.#run) {
      this.#run = batch.run;
      this.#seq = null;
    }
    let taken = 0;
    for (const event of batch.events) {
      if (this.#seq !== null && event.seq <= this.#seq) continue;
      const missing =
        this.#seq === null ? Math.min(batch.dropped, event.seq - 1) : event.seq - this.#seq - 1;
      this.#append(batch.run, event, timeOf(event), missing);
      taken += 1;
    }
    return taken;
  }

  #isOutdated(entry: EventLogEntry, newest: EventLogEntry): boolean {
    if (this.#repeats.has(entry)) return newest.t - entry.t > repeatsKeptMs;
    if (entry.kind === 'gap' || !routineTypes.has(entry.event.type)) return false;
    return entry.t <= (this.entries.all().at(-routineKeptFor)?.t ?? -Infinity);
  }

  #append(run: string, event: EventHead, t: number, missing: number): void {
    // Keep the node's order, even if its clock has jumped.
    const origin = { node: this.node, t: Math.max(t, this.entries.last?.t ?? t) };
    const key = `${this.node}/${run}/${event.seq}`;
    if (missing > 0) this.entries.push({ ...origin, key: `${key}/gap`, kind: 'gap', missing });
    const entry = { ...origin, key, kind: 'event', run, event } as const;
    this.#preVoteEvents = belongsToPreVote(event) ? this.#preVoteEvents + 1 : 0;
    if (this.#preVoteEvents > keptPreVoteEvents) this.#repeats.add(entry);
    this.entries.push(entry);
    this.#seq = event.seq;
  }
}

/** The events of all nodes. */
export class EventLog {
  readonly #nodes = new Map<string, NodeEventLog>();

  get nodes(): readonly string[] {
    return [...this.#nodes.keys()];
  }

  of(node: string): NodeEventLog {
    return this.#nodes.getOrInsertComputed(node, () => new NodeEventLog(node));
  }

  /** The entries of all nodes later than `after` and not later than `until`, oldest first. */
  between(after: number, until: number): EventLogEntry[] {
    return [...this.#nodes.values()]
      .flatMap(({ entries }) => entries.between(after, until))
      .sort((one, other) => one.t - other.t);
  }
}

import type { Layout } from '../layout.js';
import type { Tickets } from '../rules/claim.js';
import type { QueueDraft } from '../rules/queue-draft.js';
import type { Store } from '../steps/store.js';
import { FirstTickets } from './first-tickets.js';
import { Partitions } from './partitions.js';

const recordsReadAhead = 128;
/** The next records are read long before the cached ones are used up, because all steps of a worker wait for a missing record. */
const choicesBetweenReads = recordsReadAhead / 2;
const dueSoonMs = 2000;
const maxSkipped = 2000;

/** Chooses the jobs that the workers of this process try to claim. */
export class TicketChoice implements Tickets {
  readonly waiting: FirstTickets;
  readonly delayed: FirstTickets;
  readonly partitions: Partitions;
  #choices = 0;

  constructor(
    private readonly store: Store,
    private readonly keys: Layout,
  ) {
    this.partitions = new Partitions(keys.tickets('waiting').length);
    this.waiting = new FirstTickets(store.db, keys.key('ready'));
    this.delayed = new FirstTickets(store.db, keys.tickets('delayed'));
  }

  *due(queue: QueueDraft): Generator<string> {
    for (const ticket of freeTickets(queue, this.delayed)) {
      if (this.keys.numberIn(ticket) > queue.now) return;
      if (!queue.draft.preload(this.#recordOf(ticket))) {
        // Otherwise, a distant worker would find another due job after each read.
        for (const next of this.delayed.known.slice(0, recordsReadAhead)) {
          if (this.keys.numberIn(next) > queue.now + dueSoonMs) break;
          queue.draft.preload(this.#recordOf(next));
        }
      }
      yield ticket;
    }
  }

  /** The caller removes each ticket in its draft before it asks for the next. */
  *ready(queue: QueueDraft, isStrict: boolean): Generator<string> {
    const { draft, now } = queue;
    for (let ticket; (ticket = this.#choose(queue, isStrict));) {
      if (!draft.preload(this.#recordOf(ticket))) {
        if (draft.unknownKeys.size > recordsReadAhead) return;
        for (const record of this.#recordsAfter(ticket, now)) draft.preload(record);
        return;
      }
      if (++this.#choices % choicesBetweenReads === 0) {
        this.store.cache.loadAhead(this.#recordsAfter(ticket, now));
      }
      yield ticket;
    }
  }

  #choose(queue: QueueDraft, isStrict: boolean): string | undefined {
    const { keys, partitions, waiting } = this;
    const [first] = freeTickets(queue, waiting);
    if (first === undefined || isStrict || !partitions.isEnabled) return first;
    // No other process prefers the partition at distance 1.
    for (const distance of [0, 1]) {
      const own = waiting.known.find(
        (ticket, i) =>
          i < maxSkipped &&
          partitions.distanceTo(ticket, queue.now) === distance &&
          !queue.draft.isChanged(ticket),
      );
      if (own !== undefined && keys.numberIn(own) === keys.numberIn(first)) return own;
      if (!waiting.isComplete && waiting.known.length < maxSkipped) {
        queue.draft.preparations.add(waiting.listMore);
      }
    }
    return first;
  }

  /** Returns the keys of the records that this process will probably claim after the ticket. */
  #recordsAfter(after: string, now: number): string[] {
    const { partitions } = this;
    const { isEnabled } = partitions;
    const distance = partitions.distanceTo(after, now);
    const records = [];
    for (const ticket of this.waiting.known) {
      if (ticket <= after) continue;
      if (isEnabled && partitions.distanceTo(ticket, now) !== distance) continue;
      if (records.push(this.#recordOf(ticket)) === recordsReadAhead) break;
    }
    return records;
  }

  #recordOf(ticket: string): string {
    return this.keys.key('jobs', this.keys.idIn(ticket));
  }
}

/** Yields the tickets in order. It includes those that earlier steps add before their commit, and skips those that they remove. */
function* freeTickets({ draft }: QueueDraft, list: FirstTickets): Generator<string> {
  const added = draft.keysSet(list.prefix).sort();
  for (const ticket of list.known) {
    while ((added[0] ?? ticket) < ticket) yield* added.splice(0, 1);
    if (!draft.isChanged(ticket)) yield ticket;
  }
  if (list.isComplete) yield* added;
  else draft.preparations.add(list.listMore);
}

import type { Entry, WatchEvent } from '@quorate/client';
import { closedError } from '@quorate/client/internals';
import type { QueueAccess } from '../queue-access.js';

/** An id, and the names and values of the fields in turn. */
type Event = [id: string, fields: string[]];
/** The index of a transaction, and the number of an event in that transaction. An id is both, with a dash between them. */
type Position = readonly [index: number, number: number];

/** Gives the events of a queue once and in order. After a long outage, it continues with those that are still stored. */
export class EventReader {
  #start: Promise<number> | undefined;
  #position: Position | undefined;
  #watch: AsyncGenerator<WatchEvent, void> | undefined;

  constructor(private readonly access: QueueAccess) {}

  /** Fixes the index after which events count as new. */
  start(): Promise<number> {
    return (this.#start ??= this.access.readTogether([this.access.keys.meta]).then(
      ({ index }) => index,
      (error: unknown) => {
        this.#start = undefined;
        throw error;
      },
    ));
  }

  /**
   * Waits for the next events.
   * @param after an id, or `$` for new events. Only that of the first call counts.
   */
  async read(after: string): Promise<Event[]> {
    const { keys, store, patience } = this.access;
    this.#position ??= positionIn(after, await this.start());
    const [index, number] = this.#position;
    const { signal } = patience;
    // A reader that begins in the past loads the stored events. The history of a node may also have those that were removed.
    const options = { after: number === Infinity ? index : undefined, signal };
    const watch = this.#watch ?? store.db.watch(`${keys.events}/`, options);
    this.#watch = undefined;
    const { value } = await watch.next();
    if (value === undefined) throw closedError();
    this.#watch = watch;
    this.#position = [value.index, Infinity];
    return entriesIn(value)
      .filter((entry) => entry.index >= index)
      .flatMap((entry) => eventsIn(entry).slice(entry.index === index ? number + 1 : 0));
  }
}

/** An id from Redis or from another cluster lies in the future. The reader then begins with new events. */
function positionIn(id: string, present: number): Position {
  const [index = NaN, number = 0] = id.split('-').map(Number);
  return index <= present ? [index, number] : [present, Infinity];
}

function entriesIn(event: WatchEvent): Entry[] {
  if (event.type === 'reset') return event.items.toSorted((a, b) => a.index - b.index);
  if (event.type === 'progress') return [];
  return event.changes.flatMap((change) => (change.type === 'set' ? [change.entry] : []));
}

function eventsIn(entry: Entry): Event[] {
  return (entry.json() as object[]).map((fields, number) => [
    `${entry.index}-${number}`,
    Object.entries(fields).flat().map(String),
  ]);
}

import { type Entry, QuorateError, type WatchEvent } from '@quorate/client';
import { closedError } from '@quorate/client/internals';
import { isFinished } from '../job-record.js';
import type { QueueAccess } from '../queue-access.js';
import { gapKeyOf, weightKeyOf } from '../steps/streams.js';

/** An event as BullMQ reads it: its id, and a flat list in which each field's name is followed by its value. */
type Event = [id: string, fields: string[]];
type Fields = Partial<Record<string, unknown>>;
/** The index of a transaction, and the number of an event in that transaction. An id is both, with a dash between them. */
type Position = readonly [index: number, number: number];

/** The id of a job that never finishes would be remembered for ever, so the number of ids is limited. */
const maxAwaitedJobs = 100_000;

/**
 * Gives the events of a queue once and in order. After a long outage, it continues with those that are still stored. It then
 * reports that some may be lost, and ends each `waitUntilFinished` whose event it has missed.
 */
export class EventReader {
  #start: Promise<number> | undefined;
  #position: Position | undefined;
  #watch: AsyncGenerator<WatchEvent, void> | undefined;
  readonly #awaitedJobs = new Set<string>();

  constructor(
    private readonly access: QueueAccess,
    private readonly report: (error: unknown) => void,
  ) {}

  /** Call this when `waitUntilFinished` begins to wait for the event of a job. */
  noteWaiter(jobId: string): void {
    const awaited = this.#awaitedJobs.add(jobId);
    if (awaited.size > maxAwaitedJobs) awaited.delete(awaited.values().next().value ?? '');
  }

  /** Reads the cluster's present index once. Events after that index count as new. */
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
   * @param after an id, or `$` for new events. Later calls ignore it, and continue after the last event.
   */
  async read(after: string): Promise<Event[]> {
    const { keys, store, retryPolicy } = this.access;
    this.#position ??= positionIn(after, await this.start());
    const [index, number] = this.#position;
    const { signal } = retryPolicy;
    // To begin in the past, load the stored events. A watch from an old index would also replay events that were removed since.
    const options = { after: number === Infinity ? index : undefined, signal };
    const watch = this.#watch ?? store.db.watch(`${keys.events}/`, options);
    this.#watch = undefined;
    const { value } = await watch.next();
    if (value === undefined) throw closedError();
    const entries = entriesIn(value);
    const events = entries
      .filter((entry) => entry.index >= index)
      .flatMap((entry) => eventsIn(entry).slice(entry.index === index ? number + 1 : 0));
    for (const [, { event, jobId }] of events) {
      if (event === 'completed' || event === 'failed') this.#awaitedJobs.delete(String(jobId));
    }
    const result = events.map(([id, fields]): Event => [
      id,
      Object.entries(fields).flat().map(String),
    ]);
    if (value.type === 'reset') {
      try {
        if (await this.#mayHaveMissed([index, number], entries)) this.report(missed(keys.name));
        for (const fields of await this.#missedEnds()) result.push([`${value.index}-0`, fields]);
      } catch (error) {
        void watch.return();
        throw error;
      }
    }
    this.#watch = watch;
    this.#position = [value.index, Infinity];
    return result;
  }

  async #mayHaveMissed([readIndex, number]: Position, stored: Entry[]): Promise<boolean> {
    const { keys } = this.access;
    const firstUnread = number === Infinity ? readIndex + 1 : readIndex;
    const gap = stored.find(({ key }) => key === gapKeyOf(keys.events));
    if (gap && gap.index >= firstUnread) return true;
    // Events are removed oldest first. So none is missing if one that was read is still stored, or if the stream has not changed.
    if (readIndex === 0 || (stored[0]?.index ?? Infinity) <= readIndex) return false;
    const weight = await this.access.call((db, options) =>
      db.getEntry(weightKeyOf(keys.events), options),
    );
    return weight !== null && weight.index > readIndex;
  }

  /**
   * Makes an event for each awaited job that has ended. Its name, such as `completed:ID`, reaches only the listeners of that job.
   * BullMQ passes the fields of such an event on without parsing them.
   */
  async #missedEnds(): Promise<string[][]> {
    const ids = [...this.#awaitedJobs];
    const jobs = await Promise.all(ids.map((id) => this.access.job(id)));
    return ids.flatMap((id, i) => {
      const job = jobs[i];
      if (job && !isFinished(job)) return [];
      this.#awaitedJobs.delete(id);
      if (job?.state === 'completed') {
        const result = JSON.parse(job.returnvalue ?? 'null') as string;
        return [['event', `completed:${id}`, 'returnvalue', result]];
      }
      const lost = `Job ${id} was removed, and QueueEvents has missed the event with its outcome. The job may have completed.`;
      return [['event', `failed:${id}`, 'failedReason', job ? (job.failedReason ?? '') : lost]];
    });
  }
}

function missed(queue: string): QuorateError {
  const message = `QueueEvents of '${queue}' may have missed events, because they were removed before it read them, or there was no space to store them. It continues with the stored events. Read the jobs for their present state.`;
  return new QuorateError('history-missing', message);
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

function eventsIn(entry: Entry): [id: string, fields: Fields][] {
  return (entry.json() as Fields[]).map((fields, number) => [`${entry.index}-${number}`, fields]);
}

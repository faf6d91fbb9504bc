import { closedError, withoutOrder } from '@quorate/client/internals';
import type { WorkerContext } from './context.js';
import { dueTimeOf, type Ticket, workerIn } from '../layout.js';

const states = ['waiting', 'delayed', 'stalled'] as const;
type State = (typeof states)[number];

/** A worker lists about as many tickets as it can run in this time. */
const prefetchMs = 250;
/** A list of tickets is used for at most this time, so that jobs start roughly in order. */
const maxListAgeMs = 1000;
const maxPrefetched = 500;
/** For this time after a worker's last claim, the other workers leave a part of the tickets to it. */
const shareMs = 1000;

/** Finds the jobs that the worker should claim next. It lists tickets in advance, and only when a job may be due. */
export class DueJobs {
  /** Whether more jobs may be due than the last list held. */
  hasBacklog = false;
  /** A worker runs one stalled job at a time, so a job that kills it uses up no attempts of the other stalled jobs. */
  #hasStalledJob = false;
  /** When to list each folder next, in milliseconds since 1970. */
  readonly #nextListAt: Record<State, number> = { waiting: 0, delayed: 0, stalled: 0 };
  /** When each other worker has claimed jobs last. */
  readonly #lastClaimByWorker = new Map<string, number>();
  /** The listed tickets that the worker has not tried to claim yet. */
  #prefetched: Ticket[] = [];
  #listedAt = 0;
  #takenSinceList = 0;

  constructor(private readonly context: WorkerContext) {}

  /** No job is due before this time, unless a notification arrives. */
  get nextTime(): number {
    return Math.min(...this.#wantedStates.map((state) => this.#nextListAt[state]));
  }

  /** Watches the notification key until the worker ends. */
  async listen(onNotification: () => void): Promise<void> {
    const { context } = this;
    while (!context.ended.aborted) {
      await this.#watchNotifications(onNotification).catch((error: unknown) =>
        context.pauseAfter(error),
      );
    }
  }

  /** @param claiming the tickets of claims that are under way */
  async take(count: number, claiming: readonly Ticket[]): Promise<Ticket[]> {
    if (this.#prefetched.length === 0 || performance.now() - this.#listedAt > maxListAgeMs) {
      await this.#prefetch(
        count,
        new Set(claiming.map((ticket) => this.context.layout.keyOf(ticket))),
      );
    }
    const taken = this.#prefetched.splice(0, count);
    this.#takenSinceList += taken.length;
    this.#hasStalledJob ||= taken.some(({ state }) => state === 'stalled');
    return taken;
  }

  /** Call this for each ticket of `take`, when its claim has failed or its attempt has ended. */
  done({ state }: Ticket): void {
    if (state === 'stalled') this.#hasStalledJob = false;
  }

  /** Call this after a list or a claim has failed. */
  startAgain(): void {
    this.#prefetched = [];
    this.#listSoon();
  }

  #listSoon(): void {
    for (const state of states) this.#nextListAt[state] = 0;
  }

  get #wantedStates(): State[] {
    return states.filter((state) => state !== 'stalled' || !this.#hasStalledJob);
  }

  /**
   * If all workers claimed the first tickets, most claims would conflict. So the hash of a job's id assigns it to one busy worker, and a
   * worker takes the jobs of others only if it has none. The quicker the jobs are, the more tickets it lists.
   */
  async #prefetch(count: number, claiming: ReadonlySet<string>): Promise<void> {
    const workers = this.#busyWorkers();
    const growth = Math.min(prefetchMs / Math.max(performance.now() - this.#listedAt, 1), 4);
    const expected = Math.min(Math.floor(growth * this.#takenSinceList), maxPrefetched);
    const limit = Math.max(count, expected) * workers.length;
    const lists = await Promise.all(
      this.#wantedStates.map((state) =>
        this.#list(state, state === 'stalled' ? 1 : limit, claiming),
      ),
    );
    const first = lists
      .flat()
      .sort((one, other) => Number(one.timeOrWorker) - Number(other.timeOrWorker))
      .slice(0, limit);
    const own = first.filter(({ id }) => workers[hashOf(id) % workers.length] === this.context.id);
    this.#prefetched = own.length > 0 ? own : first.slice(0, count);
    this.hasBacklog = first.length === limit && limit > 1;
    this.#listedAt = performance.now();
    this.#takenSinceList = 0;
  }

  async #list(state: State, limit: number, claiming: ReadonlySet<string>): Promise<Ticket[]> {
    const { db, layout, callOptions } = this.context;
    if (this.#nextListAt[state] > Date.now()) return [];
    // This comes first, so that a notification during the read is not overwritten.
    this.#nextListAt[state] = Infinity;
    const due: Ticket[] = [];
    const options = { ...callOptions, keysOnly: true, limit: limit + claiming.size } as const;
    for await (const { key } of db.list(layout.key(state), withoutOrder(options))) {
      if (claiming.has(key)) continue;
      const ticket = layout.ticketIn(key);
      this.#nextListAt[state] = Math.min(this.#nextListAt[state], dueTimeOf(ticket));
      if (dueTimeOf(ticket) > Date.now() || due.push(ticket) === limit) break;
    }
    return due;
  }

  /** This worker and those that have claimed jobs recently. They are sorted, so that all workers assign the jobs alike. */
  #busyWorkers(): string[] {
    for (const [worker, claimedAt] of this.#lastClaimByWorker) {
      if (performance.now() - claimedAt > shareMs) this.#lastClaimByWorker.delete(worker);
    }
    return [this.context.id, ...this.#lastClaimByWorker.keys()].sort();
  }

  async #watchNotifications(onNotification: () => void): Promise<never> {
    const { db, layout, id, ended } = this.context;
    const receive = (worker: string | null) => {
      if (worker === null) {
        this.#listSoon();
      } else if (worker !== id) {
        // With a further worker, the listed jobs are assigned differently.
        if (!this.#lastClaimByWorker.has(worker)) this.#prefetched = [];
        this.#lastClaimByWorker.set(worker, performance.now());
      }
      onNotification();
    };
    for await (const event of db.watch({ key: layout.notificationKey }, { signal: ended })) {
      // After a reset, the watch may have missed notifications.
      if (event.type === 'reset') receive(null);
      for (const change of event.type === 'change' ? event.changes : []) {
        if (change.type === 'set') receive(workerIn(change.entry.value));
      }
    }
    // A watch also ends when its client closes.
    throw closedError();
  }
}

function hashOf(text: string): number {
  let hash = 0;
  for (let i = 0; i < text.length; i++) hash = Math.imul(hash ^ text.charCodeAt(i), 0x9e3779b1);
  return hash >>> 16;
}

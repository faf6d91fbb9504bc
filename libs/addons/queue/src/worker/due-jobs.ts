import { closedError } from '@quorate/client/internals';
import type { WorkerContext } from './context.js';
import { dueTimeOf, type Ticket, workerIn } from '../layout.js';

const states = ['waiting', 'delayed', 'stalled'] as const;
type State = (typeof states)[number];

/** A worker lists the tickets for about this time ahead. */
const aheadMs = 250;
/** A list of tickets is used for at most this time, so that jobs start roughly in order. */
const freshMs = 1000;
const maxAhead = 500;
/** A worker has a share of the tickets for this time after its last claim. */
const shareMs = 1000;

/** Lists tickets ahead of the claims, and knows when it is worth looking. */
export class DueJobs {
  /** Whether the last list has left tickets out. */
  hasBacklog = false;
  /** A worker runs one stalled job at a time, so a job that kills it uses up no attempts of the other stalled jobs. */
  #hasStalledJob = false;
  readonly #lookAt: Record<State, number> = { waiting: 0, delayed: 0, stalled: 0 };
  /** When each other worker has claimed jobs last. */
  readonly #others = new Map<string, number>();
  #ahead: Ticket[] = [];
  #listedAt = 0;
  #takenSinceList = 0;

  constructor(private readonly context: WorkerContext) {}

  /** No job is due before this time, unless the bell rings. */
  get nextTime(): number {
    return Math.min(...this.#wantedStates.map((state) => this.#lookAt[state]));
  }

  /** Watches the bell until the worker ends. */
  async listen(onRing: () => void): Promise<void> {
    const { context } = this;
    while (!context.ended.aborted) {
      await this.#watchBell(onRing).catch((error: unknown) => context.pauseAfter(error));
    }
  }

  /** @param claiming the tickets of claims that are under way */
  async take(count: number, claiming: readonly Ticket[]): Promise<Ticket[]> {
    if (this.#ahead.length === 0 || performance.now() - this.#listedAt > freshMs) {
      await this.#listAhead(
        count,
        new Set(claiming.map((ticket) => this.context.layout.keyOf(ticket))),
      );
    }
    const taken = this.#ahead.splice(0, count);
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
    this.#ahead = [];
    this.#lookNow();
  }

  #lookNow(): void {
    for (const state of states) this.#lookAt[state] = 0;
  }

  get #wantedStates(): State[] {
    return states.filter((state) => state !== 'stalled' || !this.#hasStalledJob);
  }

  /**
   * Workers that all wanted the first tickets would spoil each other's claims. So each prefers its share of the first tickets, and
   * takes those of the others only if it has none. The quicker the jobs are, the further it lists.
   */
  async #listAhead(count: number, claiming: ReadonlySet<string>): Promise<void> {
    const workers = this.#busyWorkers();
    const growth = Math.min(aheadMs / Math.max(performance.now() - this.#listedAt, 1), 4);
    const ahead = Math.min(Math.floor(growth * this.#takenSinceList), maxAhead);
    const limit = Math.max(count, ahead) * workers.length;
    const lists = await Promise.all(
      this.#wantedStates.map((state) =>
        this.#list(state, state === 'stalled' ? 1 : limit, claiming),
      ),
    );
    const first = lists
      .flat()
      .sort((one, other) => Number(one.place) - Number(other.place))
      .slice(0, limit);
    const own = first.filter(({ id }) => workers[hashOf(id) % workers.length] === this.context.id);
    this.#ahead = own.length > 0 ? own : first.slice(0, count);
    this.hasBacklog = first.length === limit && limit > 1;
    this.#listedAt = performance.now();
    this.#takenSinceList = 0;
  }

  async #list(state: State, limit: number, claiming: ReadonlySet<string>): Promise<Ticket[]> {
    const { db, layout, terms } = this.context;
    if (this.#lookAt[state] > Date.now()) return [];
    // This comes first, so that a ring during the read is not forgotten.
    this.#lookAt[state] = Infinity;
    const due: Ticket[] = [];
    const options = { ...terms, keysOnly: true, limit: limit + claiming.size } as const;
    for await (const { key } of db.list(layout.key(state), options)) {
      if (claiming.has(key)) continue;
      const ticket = layout.ticketIn(key);
      this.#lookAt[state] = Math.min(this.#lookAt[state], dueTimeOf(ticket));
      if (dueTimeOf(ticket) > Date.now() || due.push(ticket) === limit) break;
    }
    return due;
  }

  /** In the same order at each worker. */
  #busyWorkers(): string[] {
    for (const [worker, claimedAt] of this.#others) {
      if (performance.now() - claimedAt > shareMs) this.#others.delete(worker);
    }
    return [this.context.id, ...this.#others.keys()].sort();
  }

  async #watchBell(onRing: () => void): Promise<never> {
    const { db, layout, id, ended } = this.context;
    const hear = (worker: string | null) => {
      if (worker === null) {
        this.#lookNow();
      } else if (worker !== id) {
        // A further worker changes the shares.
        if (!this.#others.has(worker)) this.#ahead = [];
        this.#others.set(worker, performance.now());
      }
      onRing();
    };
    for await (const event of db.watch({ key: layout.bell }, { signal: ended })) {
      // Any number of rings may be missing.
      if (event.type === 'reset') hear(null);
      for (const change of event.type === 'change' ? event.changes : []) {
        if (change.type === 'set') hear(workerIn(change.entry.value));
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

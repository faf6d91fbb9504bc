import type { Client } from '../client.js';
import type { CallOptions } from '../options.js';
import { dueTimeOf, type Layout, type Ticket } from './layout.js';

const states = ['waiting', 'delayed', 'stalled'] as const;
type State = (typeof states)[number];

/** Finds the tickets that a worker should claim next, and knows when it is worth looking. */
export class DueJobs {
  /** A worker runs one stalled job at a time, so a job that kills it uses up no attempts of the other stalled jobs. */
  hasStalledJob = false;
  readonly #lookAt: Record<State, number> = { waiting: 0, delayed: 0, stalled: 0 };

  constructor(
    private readonly db: Client,
    private readonly layout: Layout,
    private readonly terms: CallOptions,
  ) {}

  /** No job is due before this time, unless the bell rings. */
  get nextTime(): number {
    return Math.min(...this.#wantedStates.map((state) => this.#lookAt[state]));
  }

  bellRang(): void {
    for (const state of states) this.#lookAt[state] = 0;
  }

  /**
   * Workers that all wanted the first tickets would spoil each other's claims. So each prefers its share of the first tickets, and
   * takes those of the others only if it has none.
   * @param rank the place of this worker among all `workers`
   */
  async next(count: number, rank: number, workers: number): Promise<Ticket[]> {
    const limit = count * workers;
    const lists = await Promise.all(
      this.#wantedStates.map((state) => this.#list(state, state === 'stalled' ? 1 : limit)),
    );
    const first = lists
      .flat()
      .sort((one, other) => Number(one.place) - Number(other.place))
      .slice(0, limit);
    const own = first.filter(({ id }) => hashOf(id) % workers === rank);
    return (own.length > 0 ? own : first).slice(0, count);
  }

  get #wantedStates(): State[] {
    return states.filter((state) => state !== 'stalled' || !this.hasStalledJob);
  }

  async #list(state: State, limit: number): Promise<Ticket[]> {
    if (this.#lookAt[state] > Date.now()) return [];
    // This comes first, so that a ring during the read is not forgotten.
    this.#lookAt[state] = Infinity;
    const due: Ticket[] = [];
    const options = { ...this.terms, keysOnly: true, limit } as const;
    for await (const { key } of this.db.list(this.layout.key(state), options)) {
      const ticket = this.layout.ticketIn(key);
      this.#lookAt[state] = Math.min(this.#lookAt[state], dueTimeOf(ticket));
      if (dueTimeOf(ticket) > Date.now()) break;
      due.push(ticket);
    }
    return due;
  }
}

function hashOf(text: string): number {
  let hash = 0;
  for (let i = 0; i < text.length; i++) hash = Math.imul(hash ^ text.charCodeAt(i), 0x9e3779b1);
  return hash >>> 16;
}

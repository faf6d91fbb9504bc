import type { WorkerContext } from './context.js';
import type { Endings } from './endings.js';
import type { RunningTicket } from '../layout.js';
import type { Presence } from './presence.js';

const maxIntervalMs = 2500;
/** After an outage, clients need different times to connect again. */
const reconnectMs = 10_000;

/** Compares the worker's attempts with its tickets. */
type Compare = (tickets: Promise<readonly RunningTicket[]>) => Promise<void>;

/**
 * Reads the running tickets at intervals while there are any, and ends the attempts of workers that have died. A free lock does not prove a death, because
 * a worker that was blocked or cut off takes its lock again. So the lock must stay free for half of `ttlMs`. That time is counted in
 * rounds, so it does not pass while this worker is blocked or cut off itself.
 */
export class Patrol {
  /** Call this when the bell rings, or the lock changes. */
  wake: () => void = () => undefined;
  readonly #intervalMs: number;
  /** For how long the lock of each of these workers has been free. */
  #absentMs = new Map<string, number>();
  /** The time since this worker has lost its lock, or a round has failed. */
  #calmMs = Infinity;
  #lastLoss: unknown;

  constructor(
    private readonly context: WorkerContext,
    private readonly endings: Endings,
    private readonly presence: Presence,
    private readonly compare: Compare,
  ) {
    this.#intervalMs = Math.min(context.settings.ttlMs / 4, maxIntervalMs);
  }

  async keep(): Promise<void> {
    const { context } = this;
    for (let isFirst = true; !context.ended.aborted; isFirst = false) {
      const woken = new Promise<void>((resolve) => (this.wake = resolve));
      const isIdle = await this.#round(isFirst).catch((error: unknown) => {
        this.#calmMs = 0;
        context.interrupted(error);
        return false;
      });
      if (isIdle) await woken;
      await context.pause(this.#intervalMs);
    }
  }

  /** Returns the running tickets of all workers. */
  async checkOwnJobs(): Promise<RunningTicket[]> {
    const reading = this.#runningTickets();
    await this.compare(reading.then((all) => all.filter(({ place }) => place === this.context.id)));
    return reading;
  }

  /** Returns whether there is nothing to look after. */
  async #round(isFirst: boolean): Promise<boolean> {
    const { context } = this;
    const { ttlMs, attempts } = context.settings;
    const tickets = await this.checkOwnJobs();
    await this.#findAbsent(tickets);
    const { loss, fence } = this.presence;
    const isCalm = loss === undefined || (loss === this.#lastLoss && fence !== null);
    this.#lastLoss = loss;
    this.#calmMs = isCalm ? this.#calmMs + this.#intervalMs : 0;
    const hasRecovered = this.#calmMs >= reconnectMs;
    if (hasRecovered) context.recovered();
    // An overloaded worker may never recover. It waits longer, but it still takes the jobs of dead workers.
    const graceMs = hasRecovered ? 0 : reconnectMs;
    const left = tickets.filter((ticket) => {
      // A new worker may run only briefly, so it does not wait for a job that has a further attempt.
      const waitMs = isFirst && ticket.attempts < attempts ? 0 : ttlMs / 2;
      return (this.#absentMs.get(ticket.place) ?? -1) >= waitMs + graceMs;
    });
    await Promise.all(left.map((ticket) => this.endings.interrupt(ticket)));
    return hasRecovered && tickets.length === 0;
  }

  /** The workers form a ring. Each checks those after it, up to the first that lives, so the number of reads grows linearly. */
  async #findAbsent(tickets: readonly RunningTicket[]): Promise<void> {
    const { db, layout, id, terms } = this.context;
    const workers = [...new Set(tickets.map(({ place }) => place))];
    const ring = [...workers.filter((one) => one > id), ...workers.filter((one) => one < id)];
    // While this worker gets no lock, living workers may get none either.
    const passedMs = this.presence.fence === null ? 0 : this.#intervalMs;
    const absentMs = new Map<string, number>();
    for (const worker of new Set([...ring.filter((one) => this.#absentMs.has(one)), ...ring])) {
      const before = this.#absentMs.get(worker);
      const isAlive = (await db.holder(layout.key('workers', worker), terms)) !== null;
      if (!isAlive) absentMs.set(worker, before === undefined ? 0 : before + passedMs);
      else if (before === undefined) break;
    }
    this.#absentMs = absentMs;
  }

  async #runningTickets(): Promise<RunningTicket[]> {
    const { db, layout, terms } = this.context;
    const tickets: RunningTicket[] = [];
    for await (const { key, index } of db.list(layout.key('running'), {
      ...terms,
      keysOnly: true,
    })) {
      tickets.push({ ...layout.ticketIn(key), index });
    }
    return tickets;
  }
}

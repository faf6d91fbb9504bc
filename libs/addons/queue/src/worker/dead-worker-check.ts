import { withoutOrder } from '@quorate/client/internals';
import type { WorkerContext } from './context.js';
import type { JobTransitions } from './job-transitions.js';
import type { RunningTicket } from '../layout.js';
import type { WorkerLock } from './worker-lock.js';

const maxIntervalMs = 2500;
/** After an outage, the other workers get this much more time to connect again. */
const reconnectMs = 10_000;

/** Compares the attempts that this worker runs with its stored running tickets, and corrects any difference. */
type Reconcile = (tickets: Promise<readonly RunningTicket[]>) => Promise<void>;

/**
 * Reads the running tickets at intervals while there are any, and ends the attempts of workers that have died. A free lock does not
 * prove a death, because a worker that was blocked or cut off takes its lock again. So the lock must stay free for half of `ttlMs`.
 * That time is counted in rounds of this check, so it does not pass while this worker is blocked or cut off itself.
 */
export class DeadWorkerCheck {
  /** Resumes an idle check. Call this after a notification, and when the worker's lock changes. */
  wake: () => void = () => undefined;
  readonly #intervalMs: number;
  /** For how long the lock of each of these workers has been free. */
  #absentMs = new Map<string, number>();
  /** The time since this worker last lost its lock, or a round last failed. */
  #stableMs = Infinity;
  #lastLoss: unknown;

  constructor(
    private readonly context: WorkerContext,
    private readonly transitions: JobTransitions,
    private readonly workerLock: WorkerLock,
    private readonly reconcile: Reconcile,
  ) {
    this.#intervalMs = Math.min(context.settings.ttlMs / 4, maxIntervalMs);
  }

  async run(): Promise<void> {
    const { context } = this;
    for (let isFirst = true; !context.ended.aborted; isFirst = false) {
      const woken = new Promise<void>((resolve) => (this.wake = resolve));
      const isIdle = await this.#round(isFirst).catch((error: unknown) => {
        this.#stableMs = 0;
        context.interrupted(error);
        return false;
      });
      if (isIdle) await woken;
      await context.pause(this.#intervalMs);
    }
  }

  /** Checks this worker's own tickets, and returns the running tickets of all workers. */
  async checkOwnJobs(): Promise<RunningTicket[]> {
    const reading = this.#runningTickets();
    await this.reconcile(
      reading.then((all) => all.filter(({ timeOrWorker }) => timeOrWorker === this.context.id)),
    );
    return reading;
  }

  /** Returns true if no job runs and the connection is stable, so that the check can be idle. */
  async #round(isFirst: boolean): Promise<boolean> {
    const { context } = this;
    const { ttlMs, attempts } = context.settings;
    const tickets = await this.checkOwnJobs();
    await this.#findAbsent(tickets);
    const { loss, fence } = this.workerLock;
    const isStable = loss === undefined || (loss === this.#lastLoss && fence !== null);
    this.#lastLoss = loss;
    this.#stableMs = isStable ? this.#stableMs + this.#intervalMs : 0;
    const hasRecovered = this.#stableMs >= reconnectMs;
    if (hasRecovered) context.recovered();
    // An overloaded worker may never recover. It then waits longer, but still takes the jobs of dead workers.
    const graceMs = hasRecovered ? 0 : reconnectMs;
    const orphaned = tickets.filter((ticket) => {
      // A worker that has just started may run only briefly. So it takes a job at once, unless that would use the job's last attempt.
      const waitMs = isFirst && ticket.attempts < attempts ? 0 : ttlMs / 2;
      return (this.#absentMs.get(ticket.timeOrWorker) ?? -1) >= waitMs + graceMs;
    });
    await Promise.all(orphaned.map((ticket) => this.transitions.failForDeadWorker(ticket)));
    return hasRecovered && tickets.length === 0;
  }

  /** The workers form a circle by their ids. Each checks those after it up to the first living one, so few reads are needed. */
  async #findAbsent(tickets: readonly RunningTicket[]): Promise<void> {
    const { db, layout, id, callOptions } = this.context;
    const workers = [...new Set(tickets.map(({ timeOrWorker }) => timeOrWorker))];
    const circle = [...workers.filter((one) => one > id), ...workers.filter((one) => one < id)];
    // While this worker cannot get its lock, other living workers may have the same trouble. So that time does not count.
    const passedMs = this.workerLock.fence === null ? 0 : this.#intervalMs;
    const absentMs = new Map<string, number>();
    for (const worker of new Set([...circle.filter((one) => this.#absentMs.has(one)), ...circle])) {
      const before = this.#absentMs.get(worker);
      const isAlive = (await db.holder(layout.key('workers', worker), callOptions)) !== null;
      if (!isAlive) absentMs.set(worker, before === undefined ? 0 : before + passedMs);
      else if (before === undefined) break;
    }
    this.#absentMs = absentMs;
  }

  async #runningTickets(): Promise<RunningTicket[]> {
    const { db, layout, callOptions } = this.context;
    const tickets: RunningTicket[] = [];
    const options = withoutOrder({ ...callOptions, keysOnly: true });
    for await (const { key, index } of db.list(layout.key('running'), options)) {
      tickets.push({ ...layout.ticketIn(key), index });
    }
    return tickets;
  }
}

import { type Fence, QuorateError } from '@quorate/client';
import { onAbort, ownReplicaOf, waitAtMost } from '@quorate/client/internals';
import { Blame } from './blame.js';
import { Claims, maxClaim } from './claims.js';
import { whenAborted, type WorkerContext } from './context.js';
import { DueJobs } from './due-jobs.js';
import { Endings } from './endings.js';
import { expireFailedJobs } from './expiry.js';
import type { RunningTicket, Ticket } from '../layout.js';
import type { JobHandler } from '../options.js';
import { Patrol } from './patrol.js';
import { Presence } from './presence.js';
import { Slots } from './slots.js';

/** A waiting worker reads its clock this often, because the clock may be set. */
const clockCheckMs = 1000;
const maxOpenClaims = 4;
/** After `drainMs`, how long the worker tries to give its jobs back. */
const giveBackMs = 1000;
/** How long a worker that has stopped waits for the release of its lock. */
const releaseMs = 250;

/**
 * A job belongs to the worker that its running ticket names, until a worker removes that ticket. The worker's lock only tells the
 * others to leave the ticket alone. So a worker keeps its id and its jobs through an outage, and stores their ends afterwards.
 */
export class Worker<T> {
  readonly #presence: Presence;
  readonly #due: DueJobs;
  readonly #claims: Claims;
  readonly #slots: Slots<T>;
  readonly #endings: Endings;
  readonly #blame: Blame;
  readonly #patrol: Patrol;
  readonly #openClaims = new Map<Promise<void>, readonly Ticket[]>();
  readonly #openJobs = new Set<Promise<void>>();
  /** Claims that have ended with an error, and so may have left running tickets. */
  #claimsInDoubt = 0;
  /** The indexes of the claims since the last comparison began. Their jobs may end before it does. */
  readonly #recentClaims = new Set<number>();
  #wake: () => void = () => undefined;

  constructor(
    private readonly context: WorkerContext,
    handler: JobHandler<T>,
  ) {
    const presence = (this.#presence = new Presence(context, {
      changed: () => this.#proceed(),
      cutOff: (reason) => this.#slots.attempts.forEach((attempt) => attempt.abort(reason)),
    }));
    const endings = (this.#endings = new Endings(context));
    const blame = (this.#blame = new Blame(context, presence));
    this.#due = new DueJobs(context);
    this.#claims = new Claims(context);
    this.#slots = new Slots(context, handler, {
      presence,
      endings,
      blame,
      onRoom: () => this.#wake(),
    });
    this.#patrol = new Patrol(context, endings, presence, (tickets) => this.#compare(tickets));
  }

  /** @throws QuorateError if the cluster refuses the lock with an error about the call */
  async run(): Promise<void> {
    const { context } = this;
    const { signal, keepFailedMs } = context.settings;
    if (signal.aborted) return;
    const stopListening = onAbort(signal, () => void this.#stop());
    void this.#due.listen(() => this.#proceed());
    void this.#patrol.keep();
    void this.#claimUntilStopped();
    if (keepFailedMs !== undefined) void expireFailedJobs(context, keepFailedMs);
    try {
      await Promise.race([this.#presence.keep(), whenAborted(context.ended)]);
    } finally {
      stopListening();
      context.end();
      this.#slots.abandonAll(context.ended.reason);
      this.#proceed();
      await waitAtMost(releaseMs, this.#presence.release());
    }
  }

  async #stop(): Promise<void> {
    const { db, settings, ended } = this.context;
    if (this.#openClaims.size + this.#openJobs.size + this.#claimsInDoubt > 0) {
      ownReplicaOf(db)?.finishing(whenAborted(ended));
      const drained = this.#drain();
      await waitAtMost(settings.drainMs, drained);
      this.#slots.abandonAll();
      await waitAtMost(giveBackMs, drained);
    }
    this.context.end();
  }

  async #drain(): Promise<void> {
    await Promise.all(this.#openClaims.keys());
    this.#slots.startJobs();
    const checking = this.#claimsInDoubt > 0 ? [this.#patrol.checkOwnJobs()] : [];
    await Promise.allSettled([...checking, ...this.#openJobs]);
  }

  #proceed(): void {
    this.#slots.startJobs();
    this.#patrol.wake();
    this.#wake();
  }

  get #isStopping(): boolean {
    return this.context.settings.signal.aborted || this.context.ended.aborted;
  }

  async #claimUntilStopped(): Promise<void> {
    while (!this.#isStopping) {
      const { fence } = this.#presence;
      const claiming = [...this.#openClaims.values()].flat();
      const count = Math.min(this.#slots.room - claiming.length, maxClaim);
      const hasRoom = count > 0 && this.#openClaims.size < maxOpenClaims;
      const waitMs = this.#due.nextTime - Date.now();
      if (fence === null || !hasRoom || this.#blame.isProgramRefused()) await this.#sleep();
      else if (waitMs > 0) await this.#sleep(waitMs);
      else await this.#beginClaim(count, claiming, fence);
    }
  }

  #sleep(ms = Infinity): Promise<void> {
    return waitAtMost(Math.min(ms, clockCheckMs), new Promise<void>((wake) => (this.#wake = wake)));
  }

  async #beginClaim(count: number, claiming: readonly Ticket[], fence: Fence): Promise<void> {
    try {
      const tickets = await this.#due.take(count, claiming);
      if (tickets.length === 0 || this.#isStopping) return;
      const claim = this.#claim(tickets, fence).then(() => {
        this.#openClaims.delete(claim);
        this.#proceed();
      });
      this.#openClaims.set(claim, tickets);
    } catch (error) {
      this.#due.startAgain();
      await this.context.pauseAfter(error);
    }
  }

  async #claim(tickets: readonly Ticket[], fence: Fence): Promise<void> {
    const due = this.#due;
    const jobs = await this.#claims
      .claim(tickets, fence, due.hasBacklog)
      .catch(async (error: unknown) => {
        this.#claimsInDoubt++;
        await this.context.pauseAfter(error);
        return [];
      });
    for (const job of jobs) {
      this.#recentClaims.add(job.running.index);
      const running = this.#slots.run(job).then(() => {
        this.#openJobs.delete(running);
        due.done(job.former);
        this.#proceed();
      });
      this.#openJobs.add(running);
    }
    if (jobs.length > 0) return;
    // Usually another worker was faster, but the fence may be the false condition.
    void this.#presence.check();
    for (const ticket of tickets) due.done(ticket);
    due.startAgain();
  }

  /**
   * Aborts the attempts whose tickets are gone, and gives back the tickets that have no attempt. Those come from a claim whose answer
   * was lost, or from an import.
   * @param reading must have begun just now
   */
  async #compare(reading: Promise<readonly RunningTicket[]>): Promise<void> {
    const [before, doubts] = [[...this.#slots.attempts], this.#claimsInDoubt];
    this.#recentClaims.clear();
    const tickets = await reading;
    await Promise.all(this.#openClaims.keys());
    const stored = new Set(tickets.map(nameOf));
    for (const attempt of before.filter(({ job }) => !stored.has(nameOf(job.running)))) {
      attempt.abort(new QuorateError('lease-lost', 'The job was taken from this worker.'));
    }
    const known = new Set(
      [...before, ...this.#slots.attempts].map(({ job }) => nameOf(job.running)),
    );
    const strays = tickets.filter(
      (ticket) => !known.has(nameOf(ticket)) && !this.#recentClaims.has(ticket.index),
    );
    await Promise.all(strays.map((ticket) => this.#endings.giveBack(ticket)));
    if (this.#claimsInDoubt === doubts) this.#claimsInDoubt = 0;
  }
}

function nameOf({ index, id }: RunningTicket): string {
  return `${index}/${id}`;
}

import { maxTxnOperations } from '@quorate/contract';
import type { Client } from '../client.js';
import type { HeldLock } from '../coordination/lock-request.js';
import { closedError, QuorateError } from '../error.js';
import type { Operation } from '../keys/transaction.js';
import { onAbort } from '../routing/on-abort.js';
import { DueJobs } from './due-jobs.js';
import { Endings } from './endings.js';
import { Groups } from './groups.js';
import { type Layout, type Ticket, workerIn } from './layout.js';
import type { JobHandler, WorkSettings } from './options.js';
import { writesOf } from './results.js';
import type { Slots } from './slots.js';

/** A claim takes two operations for each job, and one for the bell. */
const maxClaim = Math.floor((maxTxnOperations - 1) / 2);
/** A waiting worker reads its clock this often, because the clock may be set. */
const clockCheckMs = 1000;

export interface Assignment<T> {
  readonly db: Client;
  readonly layout: Layout;
  readonly handler: JobHandler<T>;
  readonly settings: WorkSettings;
}

/** Claims and runs jobs while it holds its lock. The lock is a condition of all its writes. */
export class Worker<T> {
  /** Aborts when this worker can write no more. The reason says why. */
  readonly #ended = new AbortController();
  readonly #terms: { signal: AbortSignal; timeoutMs: number };
  readonly #due: DueJobs;
  readonly #endings: Endings;
  /** The live workers of the queue that have claimed jobs, and this one. */
  readonly #workers: Set<string>;
  readonly #attempts = new Map<AbortController, Promise<void>>();
  #wake: () => void = () => undefined;

  constructor(
    private readonly assignment: Assignment<T>,
    private readonly id: string,
    private readonly lock: HeldLock,
    private readonly slots: Slots,
  ) {
    const { db, layout, settings } = assignment;
    // No call gives up before the lock does.
    this.#terms = { signal: this.#ended.signal, timeoutMs: settings.ttlMs };
    this.#due = new DueJobs(db, layout, this.#terms);
    const groups = new Groups((conditions, then) =>
      db.txn({ if: [lock.fence, ...conditions], then }, this.#terms),
    );
    this.#endings = new Endings(groups, layout, settings);
    this.#workers = new Set([id]);
  }

  /** Resolves with the error that has ended the worker; with undefined if it has stopped in order. */
  async run(): Promise<unknown> {
    const { signal, drainMs } = this.assignment.settings;
    let drainTimer: ReturnType<typeof setTimeout> | undefined;
    const stopListening = onAbort(signal, () => {
      const reason = new QuorateError('aborted', 'The worker stops, and gives the job back.');
      drainTimer = setTimeout(() => this.#abortAttempts(reason), drainMs);
      this.#wake();
    });
    onAbort(this.lock.signal, () => this.#end(this.lock.signal.reason));
    this.slots.onFree = () => this.#wake();
    void this.#orEnd(this.#listenToBell());
    await this.#orEnd(this.#claimUntilStopped());
    await Promise.all(this.#attempts.values());
    stopListening();
    clearTimeout(drainTimer);
    const error: unknown = this.#ended.signal.reason;
    this.#ended.abort();
    return error;
  }

  async #claimUntilStopped(): Promise<void> {
    while (!this.assignment.settings.signal.aborted && !this.#ended.signal.aborted) {
      const waitMs = this.slots.free > 0 ? this.#due.nextTime - Date.now() : Infinity;
      await (waitMs > 0 ? this.#sleep(Math.min(waitMs, clockCheckMs)) : this.#claim());
    }
  }

  async #sleep(ms: number): Promise<void> {
    let timer: ReturnType<typeof setTimeout> | undefined;
    await new Promise<void>((resolve) => (timer = setTimeout((this.#wake = resolve), ms)));
    clearTimeout(timer);
  }

  /** Claims nothing if another worker was faster for one of the jobs. */
  async #claim(): Promise<void> {
    const { db, layout } = this.assignment;
    const rank = [...this.#workers].sort().indexOf(this.id);
    const due = await this.#due.next(Math.min(this.slots.free, maxClaim), rank, this.#workers.size);
    if (due.length === 0) return;
    const claims = due.map((former) => {
      const attempts = former.attempts + 1;
      const running = { state: 'running', place: this.id, attempts, id: former.id } as const;
      return { former, running, key: layout.keyOf(former) };
    });
    const conditions = claims.map(({ key }) => ({ key, exists: true }));
    const moves = claims.flatMap(({ key, running }) => [
      { type: 'remove', key } as const,
      layout.put(running),
    ]);
    const { succeeded } = await db.txn(
      { if: [this.lock.fence, ...conditions], then: [...moves, layout.ring(this.id)] },
      this.#terms,
    );
    if (!succeeded) return;
    for (const { running, former } of claims) {
      const control = new AbortController();
      const attempt = this.#attempt(running, former, control.signal);
      this.#attempts.set(
        control,
        this.#orEnd(attempt).then(() => void this.#attempts.delete(control)),
      );
    }
  }

  async #attempt(running: Ticket, former: Ticket, signal: AbortSignal): Promise<void> {
    if (former.state === 'stalled') this.#due.hasStalledJob = true;
    try {
      const handled = this.slots.use(() => this.#handle(running, signal));
      const aborted = new Promise<null>((resolve) => onAbort(signal, () => resolve(null)));
      const writes = await Promise.race([handled, aborted]);
      if (writes === null) await this.#endings.giveBack(running, former);
      else await this.#endings.finish(running, writes);
    } catch (error) {
      if (signal.aborted) await this.#endings.giveBack(running, former);
      else await this.#endings.fail(running, error);
    }
    if (former.state === 'stalled') this.#due.hasStalledJob = false;
    this.#wake();
  }

  /** Returns the writes of the job; null if it was not started. */
  async #handle({ id, attempts }: Ticket, signal: AbortSignal): Promise<Operation[] | null> {
    const { db, layout, handler, settings } = this.assignment;
    const data = await db.getJson<T>(layout.key('jobs', id), this.#terms);
    if (settings.signal.aborted || signal.aborted) return null;
    // Someone has removed the job's key.
    if (data === undefined) return [];
    return writesOf(await handler({ id, data, attempt: attempts, signal }));
  }

  async #listenToBell(): Promise<void> {
    const { db, layout } = this.assignment;
    for await (const event of db.watch({ key: layout.bell }, { signal: this.#ended.signal })) {
      if (event.type === 'change') {
        for (const change of event.changes) {
          if (change.type === 'set') this.#heard(workerIn(change.entry.value));
        }
      } else {
        // Any number of rings may be missing.
        this.#heard(null);
        for await (const { place } of this.#runningTickets()) this.#heard(place);
      }
    }
    // A watch also ends when its client closes.
    throw closedError();
  }

  #heard(worker: string | null): void {
    if (worker === null) {
      this.#due.bellRang();
      this.#wake();
    } else if (!this.#workers.has(worker)) void this.#orEnd(this.#outlive(worker));
  }

  /** Waits for the end of another worker, and ends the attempts that it has left. No worker gets its lock a second time. */
  async #outlive(worker: string): Promise<void> {
    const { db, layout } = this.assignment;
    const { signal } = this.#ended;
    this.#workers.add(worker);
    for await (const holder of db.watchHolder(layout.key('workers', worker), { signal })) {
      if (holder !== null) continue;
      this.#workers.delete(worker);
      const left: Ticket[] = [];
      for await (const ticket of this.#runningTickets(`${worker}/`)) left.push(ticket);
      await Promise.all(left.map((ticket) => this.#endings.interrupt(ticket)));
      return;
    }
  }

  async *#runningTickets(prefix = ''): AsyncGenerator<Ticket, void> {
    const { db, layout } = this.assignment;
    const options = { ...this.#terms, keysOnly: true } as const;
    for await (const { key } of db.list(layout.key('running', prefix), options)) {
      yield layout.ticketIn(key);
    }
  }

  #orEnd(task: Promise<void>): Promise<void> {
    return task.catch((error: unknown) => this.#end(error));
  }

  #end(reason: unknown): void {
    this.#ended.abort(reason);
    this.#abortAttempts(reason);
    this.#wake();
  }

  #abortAttempts(reason: unknown): void {
    for (const control of this.#attempts.keys()) control.abort(reason);
  }
}

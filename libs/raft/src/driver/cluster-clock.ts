import type { Answer } from '../core/effects.js';
import type { Entry, LogIndex, Term } from '../core/entry.js';
import type { NodeContext } from './context.js';
import { encodeSessionEntry, isTimeEntry } from '../replica/sessions/session-entry.js';

/** Deadlines that are this close together share one time entry. */
const minIntervalMs = 5;
/** A restart loses the time since the last time entry. While there are deadlines, this limits the loss. */
const deadlineIntervalMs = 500;
/** Sessions and idempotency keys need less precision: a tenth of the shortest TTL, within these bounds. */
const sessionIntervalMs = { min: 1000, max: 60_000 };
/** A longer time without a step of the core, beyond the heartbeat interval, is an outage and does not count. */
const maxPauseMs = 1000;

/** Without any writes, a round has at most this many entries. Calls that arrive meanwhile wait for all of them. */
const baseEntries = 4;
/** A round may have one more entry for each this many bytes of commands. Usually these commands set far fewer deadlines than one entry ends. */
const bytesPerEntry = 16 * 1024;
/** Added for each command, because even an empty command can set a deadline. */
const overheadBytes = 32;

interface TimeRequest {
  readonly id: number;
  readonly elapsedMs: number;
  readonly entries: number;
}

/**
 * Advances cluster time (thesis §6.3). While something can expire, the leader appends entries with the time that has
 * passed since the previous time entry. Every node measures that time, so a new leader continues where the old leader stopped.
 *
 * Between any two time entries, cluster time advances no more than real time: a node measures only from the moment at
 * which it appended or applied the previous entry, to the moment at which it appends the next.
 */
export class ClusterClock {
  /** The measured time that is in no entry yet. */
  private elapsedMs = 0;
  private measuredAt = 0;
  private isMeasuring = false;
  /** The last time entry that this node has appended, until it is applied. */
  private own: { readonly index: LogIndex; readonly term: Term } | null = null;
  private request: TimeRequest | null = null;
  private readonly pace = new ExpiryPace();
  private appliedTerm: Term = 0;
  private timerAt = Infinity;
  private cancelTimer: (() => void) | undefined;
  private isStopped = false;

  constructor(
    private readonly driver: NodeContext,
    private readonly newId: () => number,
  ) {}

  /** Call this after each step of the core. Time counts while there is a leader, and something can expire. */
  measure(): void {
    const { core, clock } = this.driver;
    const isIdle = this.intervalMs() === Infinity;
    if (isIdle) this.elapsedMs = 0;
    else {
      const now = clock.now();
      const longestMs = this.driver.tuning.timing.heartbeatMs + maxPauseMs;
      if (this.isMeasuring) this.elapsedMs += Math.min(now - this.measuredAt, longestMs);
      this.measuredAt = now;
    }
    this.isMeasuring = !isIdle && core.leader !== null;
  }

  /** The core answers in the same step. If it refuses the entry, the next entry includes its time. */
  answer(answer: Answer): void {
    if (answer.id !== this.request?.id || answer.type !== 'appended') return;
    this.own = { index: answer.index + this.request.entries - 1, term: answer.term };
    this.elapsedMs -= this.request.elapsedMs;
  }

  applied(entry: Entry): void {
    this.appliedTerm = entry.term;
    if (!isTimeEntry(entry)) this.pace.applied(entry);
    else if (entry.term !== this.own?.term) this.restart();
    else if (entry.index === this.own.index) this.own = null;
  }

  /** Discards the measured time, because the state may now include it. */
  restart(): void {
    this.elapsedMs = 0;
    this.isMeasuring = false;
  }

  /** Call this after entries were applied. On the leader, it sets the timer for the next time entry. */
  schedule(leastMs = 0): void {
    this.measure();
    if (!this.mayAppend) return;
    const delayMs = Math.max(leastMs, Math.ceil(this.intervalMs() - this.elapsedMs));
    // Rounding must not replace the timer after every entry.
    if (this.measuredAt + delayMs + 1 >= this.timerAt) return;
    this.cancelTimer?.();
    this.timerAt = this.measuredAt + delayMs;
    this.cancelTimer = this.driver.clock.setTimer(delayMs, () => this.fire());
  }

  stop(): void {
    this.isStopped = true;
    this.cancelTimer?.();
  }

  /** Whether this node leads, and has applied all time entries in its log. */
  private get mayAppend(): boolean {
    const { id, core } = this.driver;
    if (this.isStopped || core.leader !== id) return false;
    return this.appliedTerm === core.term && this.own?.term !== core.term;
  }

  /** The time from the last time entry to the next. Infinity while nothing can expire. */
  private intervalMs(): number {
    const { sessions, deadlines } = this.driver.replica;
    const { nextInMs } = deadlines;
    if (nextInMs === 0) return 0;
    if (nextInMs < Infinity) return within(nextInMs, minIntervalMs, deadlineIntervalMs);
    const ttlMs = sessions.shortestTtlMs();
    if (ttlMs === null) return Infinity;
    return within(ttlMs / 10, sessionIntervalMs.min, sessionIntervalMs.max);
  }

  private fire(): void {
    this.timerAt = Infinity;
    this.measure();
    const isDue = this.mayAppend && this.elapsedMs >= this.intervalMs();
    if (isDue) this.append();
    this.schedule(isDue ? minIntervalMs : 0);
  }

  /**
   * Does not use the queue of calls. A command that overtook the entry there would have its deadline counted from a moment
   * before it was proposed.
   */
  private append(): void {
    const elapsedMs = Math.floor(this.elapsedMs);
    const entries = this.pace.nextRound(this.driver.replica.deadlines.nextInMs === 0);
    // Further entries add no time. They only end deadlines that the first entry has left over.
    const commands = Array.from({ length: entries }, (_, i) => ({
      type: 'session' as const,
      data: encodeSessionEntry({ type: 'time', elapsedMs: i === 0 ? elapsedMs : 0 }),
    }));
    const id = this.newId();
    this.request = { id, elapsedMs, entries };
    this.driver.step({ type: 'propose', id, commands, forward: false });
  }
}

function within(value: number, min: number, max: number): number {
  return Math.min(max, Math.max(min, value));
}

/**
 * Decides how many time entries the leader appends together. One entry ends a limited number of deadlines, and while it
 * is committed, clients can set many more. So the number grows while passed deadlines wait, in proportion to the writes.
 */
export class ExpiryPace {
  private entries = 1;
  /** The size of the commands that were applied since the previous round. */
  private bytes = 0;

  applied({ data }: Entry): void {
    this.bytes += overheadBytes + data.length;
  }

  /** @param isBehind whether the previous round has left passed deadlines */
  nextRound(isBehind: boolean): number {
    const most = baseEntries + Math.floor(this.bytes / bytesPerEntry);
    this.entries = Math.min(most, isBehind ? 2 * this.entries : Math.ceil(this.entries / 2));
    this.bytes = 0;
    return this.entries;
  }
}

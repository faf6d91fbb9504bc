import { decodeConfiguration } from '../../core/configuration.js';
import type { Entry, LogIndex, Term } from '../../core/entry.js';
import type { NodeContext } from '../context.js';
import type { Proposed } from '../../replica/proposed.js';
import { type Applied, AppliedList } from '../../replica/sessions/applied.js';
import type { CallOwner, Write } from './call.js';

/** The leader gives this as the term of a configuration that is committed already. Any entry at its index is the right one. */
const committed: Term = 0;

function committedAt(index: LogIndex): Proposed<undefined> {
  return { index, term: committed, result: undefined };
}

interface Wait<Result> {
  readonly write: Write<Result>;
  readonly index: LogIndex;
  readonly term: Term;
}

/** An applied entry and its outcome. */
interface Past<Result> {
  readonly index: LogIndex;
  readonly term: Term;
  readonly applied: Applied<Result>;
}

/**
 * Writes whose index and term in the log are known. A write is committed if and only if an entry of its term is
 * applied at its index (Log Matching, paper §5.3). So this node's own log decides, even if the leader changes. Terms never
 * decrease in a log, so a write is also lost once an entry of a later term is applied before its index.
 */
export class PendingProposals<Result> {
  /**
   * Sorted by index. Several writes can have the same index if two leaders have assigned it. An array and not a
   * Map, for the reason given at `OpenCalls`.
   */
  private waits: Wait<Result>[] = [];
  /** Number of elements at the start of `waits` that are already settled. */
  private taken = 0;
  /** The latest applied entries by index, because the leader may report a write's index after it was applied. */
  private readonly recent = new Map<LogIndex, Past<Result>>();
  /** The number of results in `recent`. A list has many. */
  private recentResults = 0;
  private lastConfiguration: Past<Result> | null = null;
  /** Changes whose joint configuration is committed. They wait for the final configuration (thesis §4.3). */
  private joint: Write<Result>[] = [];
  /** The index of the latest joint configuration that was applied. */
  private lastJoint: LogIndex = 0;
  private appliedIndex: LogIndex = 0;
  appliedTerm: Term = 0;

  constructor(
    private readonly driver: Pick<NodeContext, 'tuning' | 'failures'>,
    private readonly calls: Pick<CallOwner<Result>, 'settle' | 'lose'>,
  ) {}

  /** The writes that wait for an entry. */
  get waiting(): readonly Write<Result>[] {
    return [...this.joint, ...this.waits.slice(this.taken).map(({ write }) => write)];
  }

  place(write: Write<Result>, index: LogIndex, term: Term): void {
    if (index > this.appliedIndex) {
      const isLost = term < this.appliedTerm && term !== committed;
      if (isLost) this.calls.lose(write, this.driver.failures.leadershipLost());
      else this.enqueue({ write, index, term });
      return;
    }
    const past =
      this.lastConfiguration?.index === index ? this.lastConfiguration : this.recent.get(index);
    if (past !== undefined) this.settle(write, term, past);
    else if (term === committed) this.calls.settle(write, committedAt(index));
    else this.calls.lose(write, this.driver.failures.resultGone());
  }

  /** @param keep whether the leader may still report the index of a write that is already applied */
  applied(entry: Entry, applied: Applied<Result>, keep: boolean): void {
    const { index, term } = entry;
    this.appliedIndex = index;
    const waits = this.takeUpTo(index);
    const past = { index, term, applied };
    if (entry.type === 'configuration') this.configured(entry, past);
    if (keep) this.remember(past);
    for (const wait of waits) this.settle(wait.write, wait.term, past);
    this.reachTerm(term);
  }

  /** The state was replaced by a snapshot that covers all entries up to `index`. */
  restored(index: LogIndex, lastTerm: Term): void {
    this.appliedIndex = index;
    this.forgetRecent();
    this.lastConfiguration = null;
    for (const write of this.joint) this.cover(write);
    this.joint = [];
    for (const { write, index: at, term } of this.takeUpTo(index)) {
      if (term === committed) this.calls.settle(write, committedAt(at));
      else this.cover(write);
    }
    this.reachTerm(lastTerm);
  }

  /** Removes writes that have already ended. Without `keep`, removes the results of applied entries too. */
  tidy(keep: boolean): void {
    if (!keep) this.forgetRecent();
    this.joint = this.joint.filter(({ open }) => open);
    this.waits = this.waits.slice(this.taken).filter(({ write }) => write.open);
    this.taken = 0;
  }

  /** The writes of earlier terms that still wait are lost. */
  private reachTerm(term: Term): void {
    if (term === this.appliedTerm) return;
    this.appliedTerm = term;
    const later = this.takeUpTo(Number.MAX_SAFE_INTEGER);
    for (const wait of later) this.place(wait.write, wait.index, wait.term);
  }

  /** Inserts the write in the order of the indexes. That is almost always at the end. */
  private enqueue(wait: Wait<Result>): void {
    let at = this.waits.length;
    while (at > this.taken && (this.waits[at - 1]?.index ?? 0) > wait.index) at--;
    if (at === this.waits.length) this.waits.push(wait);
    else this.waits.splice(at, 0, wait);
  }

  /** Takes the writes up to this index. */
  private takeUpTo(index: LogIndex): readonly Wait<Result>[] {
    const from = this.taken;
    while ((this.waits[this.taken]?.index ?? Infinity) <= index) this.taken++;
    if (this.taken === from) return [];
    const waits = this.waits.slice(from, this.taken);
    // Shift the array only when half of it is settled, so that the cost for each write stays constant.
    if (this.taken * 2 > this.waits.length) {
      this.waits.splice(0, this.taken);
      this.taken = 0;
    }
    return waits;
  }

  private settle(write: Write<Result>, term: Term, past: Past<Result>): void {
    const isReplaced = past.term !== term && term !== committed;
    if (isReplaced) this.calls.lose(write, this.driver.failures.leadershipLost());
    else if (past.index === this.lastJoint) this.awaitFinal(write);
    else this.calls.settle(write, past.applied);
  }

  /** A snapshot covers the entry, so it is unknown whether the write was applied. */
  private cover(write: Write<Result>): void {
    this.calls.lose(write, this.driver.failures.coveredBySnapshot());
  }

  /** A final configuration always follows a committed joint one, even if the leader changes. */
  private awaitFinal(write: Write<Result>): void {
    const { lastConfiguration: last, lastJoint } = this;
    if (last === null || last.index === lastJoint) this.joint.push(write);
    else this.calls.settle(write, last.applied);
  }

  private configured({ index, data }: Entry, past: Past<Result>): void {
    this.lastConfiguration = past;
    if (decodeConfiguration(data).outgoing !== null) this.lastJoint = index;
    for (const write of this.joint) this.calls.settle(write, past.applied);
    this.joint = [];
  }

  private remember(past: Past<Result>): void {
    this.recent.set(past.index, past);
    this.recentResults += resultsOf(past);
    const { maxWaiting } = this.driver.tuning.limits;
    if (this.recentResults <= maxWaiting) return;
    for (const oldest of this.recent.values()) {
      if (this.recentResults <= maxWaiting || oldest === past) return;
      this.recent.delete(oldest.index);
      this.recentResults -= resultsOf(oldest);
    }
  }

  private forgetRecent(): void {
    this.recent.clear();
    this.recentResults = 0;
  }
}

function resultsOf({ applied }: Past<unknown>): number {
  if (typeof applied === 'string') return 1;
  return applied.result instanceof AppliedList ? applied.result.outcomes.length : 1;
}

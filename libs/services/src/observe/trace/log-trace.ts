import type { TraceRecord } from '@quorate/contract';
import type { LogRun, LogView, Marks } from '@quorate/raft';
import { RateLimit } from './rate-limit.js';

/** Up to this rate, each change has a record of its own. */
const CHANGES_PER_SECOND = 60;
const BURST = 50;
const MAX_RUNS = 64;

/** The parts of a Raft node that are read. */
export interface LoggingNode {
  readonly marks: Marks;
  readonly log: Pick<LogView, 'runs'>;
}

/**
 * Records the changes of the log and of its durable, committed and applied index. Combines them if there are many.
 */
export class LogTrace {
  readonly #limit = new RateLimit(CHANGES_PER_SECOND, BURST);
  /** The latest recorded state. */
  #runs: readonly LogRun[] = [];
  #marks: Marks = { last: 0, lastTerm: 0, durable: 0, commit: 0, applied: 0 };

  constructor(
    private readonly node: LoggingNode,
    private readonly record: (record: TraceRecord) => void,
  ) {}

  /** Returns the current state as records, for a new reader. Later records are changes of this state. */
  current(): TraceRecord[] {
    const at = performance.now();
    this.#runs = this.node.log.runs(MAX_RUNS);
    this.#marks = this.node.marks;
    return [{ kind: 'log', at, whole: true, runs: tuples(this.#runs) }, mark(at, this.#marks)];
  }

  changed(): void {
    const now = performance.now();
    if (!areEqual(this.node.marks, this.#marks) && this.#limit.take(now)) this.recordChanges(now);
  }

  /** Records all changes so far. Call this before other records are added or read, to keep the order. */
  recordChanges(at: number): void {
    const { marks } = this.node;
    if (areEqual(marks, this.#marks)) return;
    const { last, lastTerm } = this.#marks;
    this.#marks = marks;
    if (marks.last !== last || marks.lastTerm !== lastTerm) this.#recordEntries(at);
    this.record(mark(at, marks));
  }

  #recordEntries(at: number): void {
    const before = this.#runs;
    this.#runs = this.#latestRuns();
    const shared = lastSharedIndex(before, this.#runs);
    const runs = tuples(this.#runs).filter(([, to]) => to > (shared ?? 0));
    const [first] = runs;
    if (first !== undefined) first[0] = Math.max(first[0], (shared ?? 0) + 1);
    this.record({ kind: 'log', at, whole: shared === null, runs });
  }

  /** Usually the last run has only become longer, and the log does not have to be read. */
  #latestRuns(): readonly LogRun[] {
    const { last, lastTerm } = this.#marks;
    const [from = 0, to = 0, term = 0] = this.#runs.at(-1) ?? [];
    // Terms never decrease along a log.
    return term === lastTerm && to <= last
      ? [...this.#runs.slice(0, -1), [from, last, term]]
      : this.node.log.runs(MAX_RUNS);
  }
}

/** Logs with the same index and term in one entry are identical up to that entry (paper §5.3). */
function lastSharedIndex(before: readonly LogRun[], after: readonly LogRun[]): number | null {
  for (const [, to, term] of after.toReversed()) {
    const same = before.find((run) => run[2] === term);
    if (same !== undefined) return Math.min(to, same[1]);
  }
  return null;
}

function tuples(runs: readonly LogRun[]): [from: number, to: number, term: number][] {
  return runs.map(([from, to, term]) => [from, to, term]);
}

function mark(at: number, { last, durable, commit, applied }: Marks): TraceRecord {
  return { kind: 'mark', at, last, durable, commit, applied };
}

function areEqual(one: Marks, other: Marks): boolean {
  return (
    one.applied === other.applied &&
    one.commit === other.commit &&
    one.durable === other.durable &&
    one.last === other.last &&
    one.lastTerm === other.lastTerm
  );
}

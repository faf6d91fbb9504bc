import { type FaultKind, faultKinds } from './faults/fault-kinds.js';
import type { Rule } from './oracles/rules.js';
import type { Timeline } from './time/timeline.js';

/** A rule that was broken, and the events before that. */
export interface Violation {
  readonly rule: Rule;
  readonly detail: string;
  /** Virtual milliseconds. */
  readonly at: number;
  /** Inputs that all cores together had processed. */
  readonly step: number;
  /** The latest events, one line each. */
  readonly story: readonly string[];
}

interface Line {
  readonly at: number;
  readonly who: string;
  readonly what: () => string;
}

/** The record of a run: counts, the latest events, and the first broken rule. */
export class Journal {
  readonly counts: Counts = noCounts();
  /** A ring with the latest events. A line is formatted only when it is read, because most lines are never read. */
  private readonly lines: Line[] = [];
  private nextLine = 0;
  private firstViolation: Violation | null = null;

  constructor(
    private readonly timeline: Pick<Timeline, 'now'>,
    private readonly storyLines: number,
  ) {}

  /** Virtual milliseconds. */
  get now(): number {
    return this.timeline.now;
  }

  get violation(): Violation | null {
    return this.firstViolation;
  }

  /** The latest events, oldest first. */
  get story(): readonly string[] {
    const { lines, nextLine } = this;
    return [...lines.slice(nextLine), ...lines.slice(0, nextLine)].map(
      ({ at, who, what }) => `${at.toFixed(3).padStart(10)}  ${who.padEnd(8)}  ${what()}`,
    );
  }

  /**
   * Adds a line to the story.
   * @param what is called later, or never: it must only use values that no longer change
   */
  log(who: string, what: () => string): void {
    this.lines[this.nextLine] = { at: this.timeline.now, who, what };
    this.nextLine = (this.nextLine + 1) % this.storyLines;
  }

  /** Records the first broken rule, which ends the run. Later ones are only consequences. */
  violate(rule: Rule, detail: string): void {
    if (this.firstViolation !== null) return;
    const { now: at } = this.timeline;
    this.log('ORACLE', () => `${rule.name} (${rule.source}): ${detail}`);
    this.firstViolation = { rule, detail, at, step: this.counts.steps, story: this.story };
  }
}

/** Counts of what happened in a run. */
export interface Counts {
  /** Inputs that all cores together have processed. */
  steps: number;
  /** Messages that were received. */
  messages: number;
  electionsWon: number;
  entriesCommitted: number;
  configurationsCommitted: number;
  snapshotsTaken: number;
  /** Snapshots that were received from a leader and restored. */
  snapshotsRestored: number;
  /** Reads of a leader from its log on disk, for a follower. */
  logReads: number;
  writesAcknowledged: number;
  writesRefused: number;
  /** Writes whose clients do not know whether they were applied. */
  writesUnknown: number;
  sessionsOpened: number;
  /** Retries of writes that have a session or an idempotency key. */
  writesRepeated: number;
  readsAnswered: number;
  readsFailed: number;
  /** Runs whose client history had too many possible orders to check them all. */
  historiesUndetermined: number;
  /** Messages in which a byte was corrupted, and connections that were closed because of that. */
  framesGarbled: number;
  streamsBroken: number;
  /** Processes that started from their disk. */
  starts: number;
  /** Starts that removed an incomplete write of the previous process. */
  tornWritesCut: number;
  /** Corrupt volumes that failed to open. */
  volumesRefused: number;
  /** `transactions`, `lists`, `expiries`, `lockChanges` and `watchEvents` are checked only in runs of the key-value store. */
  transactions: number;
  /** Entries in which several commands were applied. */
  lists: number;
  expiries: number;
  lockChanges: number;
  watchEvents: number;
  readonly faults: Record<FaultKind, number>;
}

export function noCounts(): Counts {
  return {
    steps: 0,
    messages: 0,
    electionsWon: 0,
    entriesCommitted: 0,
    configurationsCommitted: 0,
    snapshotsTaken: 0,
    snapshotsRestored: 0,
    logReads: 0,
    writesAcknowledged: 0,
    writesRefused: 0,
    writesUnknown: 0,
    sessionsOpened: 0,
    writesRepeated: 0,
    readsAnswered: 0,
    readsFailed: 0,
    historiesUndetermined: 0,
    framesGarbled: 0,
    streamsBroken: 0,
    starts: 0,
    tornWritesCut: 0,
    volumesRefused: 0,
    transactions: 0,
    lists: 0,
    expiries: 0,
    lockChanges: 0,
    watchEvents: 0,
    faults: Object.fromEntries(faultKinds.map((kind) => [kind, 0])) as Record<FaultKind, number>,
  };
}

/** Adds the counts of another run. */
export function addCounts(sum: Counts, other: Counts): void {
  const { faults, ...rest } = other;
  for (const name of Object.keys(rest) as (keyof typeof rest)[]) sum[name] += rest[name];
  for (const kind of faultKinds) sum.faults[kind] += faults[kind];
}

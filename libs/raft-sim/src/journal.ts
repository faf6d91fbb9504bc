import { noCounts, type Counts } from './counts.js';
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

/** The record of a run: counts, the latest events, and the first broken rule. */
export class Journal {
  readonly counts: Counts = noCounts();
  private readonly lines: Story;
  private firstViolation: Violation | null = null;

  constructor(
    private readonly timeline: Timeline,
    storyLines: number,
  ) {
    this.lines = new Story(storyLines);
  }

  /** Virtual milliseconds. */
  get now(): number {
    return this.timeline.now;
  }

  get violation(): Violation | null {
    return this.firstViolation;
  }

  get story(): readonly string[] {
    return this.lines.read();
  }

  /**
   * Adds a line to the story.
   * @param what is called later, or never: it must only use values that no longer change
   */
  log(who: string, what: () => string): void {
    this.lines.add(this.timeline.now, who, what);
  }

  /** Records the first broken rule, which ends the run. Later ones are only consequences. */
  violate(rule: Rule, detail: string): void {
    if (this.firstViolation !== null) return;
    const { now: at } = this.timeline;
    this.log('ORACLE', () => `${rule.name} (${rule.source}): ${detail}`);
    this.firstViolation = { rule, detail, at, step: this.counts.steps, story: this.story };
  }
}

interface Line {
  readonly at: number;
  readonly who: string;
  readonly what: () => string;
}

/**
 * The latest events of a run, one line each. A line is formatted only when it is read, because most lines are
 * never read.
 */
export class Story {
  private readonly entries: Line[] = [];
  private next = 0;

  /** @param lines how many lines are kept */
  constructor(private readonly lines: number) {}

  /** @param what is called later, or never: it must only use values that no longer change */
  add(at: number, who: string, what: () => string): void {
    this.entries[this.next] = { at, who, what };
    this.next = (this.next + 1) % this.lines;
  }

  /** Oldest first. */
  read(): readonly string[] {
    const inOrder = [...this.entries.slice(this.next), ...this.entries.slice(0, this.next)];
    return inOrder.map(
      ({ at, who, what }) => `${at.toFixed(3).padStart(10)}  ${who.padEnd(8)}  ${what()}`,
    );
  }
}

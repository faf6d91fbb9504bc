import type { Counts, Violation } from './journal.js';

/** The result of a run. Only `passed` shows that the product works. */
export type Verdict = 'passed' | 'violated' | 'too-little-progress';

/** The report of one run. */
export interface SimulationReport {
  readonly seed: number;
  readonly nodes: number;
  readonly verdict: Verdict;
  readonly violation: Violation | null;
  /** Why the run does not count although it broke no rule; null otherwise. */
  readonly uncounted: string | null;
  /** Virtual milliseconds. */
  readonly virtualMs: number;
  readonly counts: Counts;
  /** The latest events, one line each. */
  readonly story: readonly string[];
}

/** Formats the report, with the events before a violation. */
export function formatReport(report: SimulationReport): string {
  const { seed, nodes, verdict, violation, uncounted, virtualMs, counts } = report;
  const { faults, ...rest } = counts;
  const struck = Object.entries(faults).filter(([, times]) => times > 0);
  const lines = [
    `seed ${seed}, ${nodes} nodes, ${(virtualMs / 1000).toFixed(1)} virtual seconds: ${uncounted ?? verdict}`,
    Object.entries(rest).map(inWords).join(', '),
    `faults: ${struck.map(inWords).join(', ')}`,
  ];
  if (violation !== null) {
    const { rule, detail, step, at, story } = violation;
    lines.push(
      `rule broken at step ${step}, ${at.toFixed(3)} ms: ${rule.name} (${rule.source})`,
      detail,
      ...story,
    );
  }
  return lines.join('\n');
}

function inWords([name, value]: readonly [string, number]): string {
  return `${name} ${value}`;
}

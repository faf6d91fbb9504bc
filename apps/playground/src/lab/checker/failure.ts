import { type CodeError, recordOf } from './calls.js';
import type { Cluster, Step } from './cluster.js';
import { severities, severityOf } from './damage.js';
import { decisions } from './decisions.js';
import { Ending } from './ending.js';
import type { Run } from './run.js';

/** A student can follow a run of this length. */
export const shortRun = 20;

export interface Failure {
  readonly run: Run;
  readonly severity: number;
  /** The steps that lead to it. After those of a stall, the ending follows. */
  readonly steps: readonly Step[];
  readonly error: CodeError | null;
}

/**
 * Returns the worst failure of a cluster's run, or null.
 * @param patience plays the ending first, unless it is 0
 */
export function judge(cluster: Cluster, patience: number): Failure | null {
  const { steps, calls, watch, opening, answers } = cluster;
  const beforeEnding = steps.length;
  const ending = new Ending(cluster, patience);
  const hasStalled = patience > 0 && !ending.play();

  function failure(severity: number, stepCount: number, moveCount: number): Failure {
    const run: Run = {
      version: 1,
      decisions: decisions.filter((name) => answers[name]),
      logs: opening.logs,
      batchSize: opening.batchSize,
      moves: steps.slice(0, moveCount).map(({ move }) => move),
      answers: recordOf(calls.filter(({ move }) => move < moveCount)),
      reliableFrom: severity === severities.stall ? beforeEnding : null,
    };
    const error = watch.worst ? null : cluster.error;
    return { run, severity, steps: steps.slice(0, stepCount), error };
  }

  if (watch.worst) {
    return failure(severityOf(watch.worst), cluster.damagedAfter, cluster.damagedAfter);
  }
  if (cluster.error) return failure(severities.error, steps.length, steps.length - 1);
  return hasStalled
    ? failure(severities.stall, beforeEnding, ending.shownMoves ?? steps.length)
    : null;
}

/** A short run comes first, then one with a worse damage, then a simpler one. */
export function isBetter(one: Failure, other: Failure): boolean {
  const isUnsafe = ({ severity }: Failure) => severity >= severities.rule;
  const costsOf = (failure: Failure) => [
    isUnsafe(failure) ? 0 : 1,
    Math.max(shortRun, failure.run.moves.length),
    -failure.severity,
    failure.steps.length,
    failure.run.logs.length,
    failure.run.logs.flat().length,
    failure.run.moves.length,
    failure.run.moves.join().length,
    -failure.run.batchSize,
  ];
  const others = costsOf(other);
  const differences = costsOf(one).map((cost, at) => cost - (others[at] ?? 0));
  return (differences.find((difference) => difference !== 0) ?? 0) < 0;
}

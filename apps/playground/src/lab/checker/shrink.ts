import type { Cluster, Step } from './cluster.js';
import { type Failure, isBetter, shortRun } from './failure.js';
import { isReachable, simplestOpening } from './openings.js';
import type { Opening } from './run.js';

type Trial = readonly [opening: Opening, steps: readonly Step[]];

/** Simplifies a failing run for as long as it fails at least as badly. */
export function shrink(
  found: Failure,
  play: (...trial: Trial) => Cluster,
  judge: (cluster: Cluster) => Failure | null,
): Failure {
  let best = found;
  function improves(
    logs: Opening['logs'],
    steps: readonly Step[],
    batchSize = best.run.batchSize,
  ): boolean {
    if (logs !== best.run.logs && !isReachable(logs)) return false;
    const failure = judge(play({ logs, batchSize }, steps));
    if (!failure || failure.severity < best.severity || !isBetter(failure, best)) return false;
    best = failure;
    return true;
  }

  function removeRanges(): void {
    for (const count of [16, 8, 4, 2, 1]) {
      for (let at = best.steps.length - 1; at >= 0; at -= Math.ceil(count / 2)) {
        if (at < best.steps.length) improves(best.run.logs, best.steps.toSpliced(at, count));
      }
    }
  }

  function removeNodes(): boolean {
    const { run, steps } = best;
    return pairsOf(run.logs.length).some((pair) => {
      const kept = [...run.logs.keys()].filter((at) => !pair.includes(at));
      const logs = run.logs.filter((_, at) => kept.includes(at));
      return kept.length >= 3 && improves(logs, withNodes(steps, kept));
    });
  }

  function simplifyOpening(): boolean {
    const [{ logs }, steps] = [best.run, best.steps];
    const shorter = logs.flatMap((log, at) =>
      log.length > 1 ? [logs.with(at, log.slice(0, -1))] : [],
    );
    const sharesEntry2 = logs.every((log) => log.length > 1 && log[1] === logs[0]?.[1]);
    if (sharesEntry2) shorter.unshift(logs.map((log) => log.toSpliced(1, 1)));
    return (
      shorter.some((next) => improves(next, steps)) ||
      improves(logs, steps, simplestOpening.batchSize)
    );
  }

  /** Replaces the steps before an election by the logs that they leave behind. */
  function storeBeginning(): boolean {
    const { run, steps } = best;
    return steps.some(({ action }, at) => {
      const cluster = action === 'timer' && at > 2 ? play(run, steps.slice(0, at)) : null;
      if (cluster?.watch.worst !== null) return false;
      return improves(
        cluster.nodes.map(({ log }) => log.map(({ term }) => term)),
        steps.slice(at),
      );
    });
  }

  function removePair(): boolean {
    const { run, steps } = best;
    if (steps.length > 24) return false;
    return pairsOf(steps.length).some((pair) =>
      improves(
        run.logs,
        steps.filter((_, at) => !pair.includes(at)),
      ),
    );
  }

  function removeCopy(): boolean {
    const { run, steps } = best;
    return steps.some(
      (step, at) =>
        step.action === 'copy' &&
        improves(run.logs, steps.with(at, { ...step, action: 'deliver' })),
    );
  }

  /** Lets another node play the candidate's part from the last election on, so that an earlier step may be needless. */
  function swapCandidate(): boolean {
    const { run, steps } = best;
    const start = steps.findLastIndex(({ action }) => action === 'timer');
    const timer = steps[start];
    if (!timer || !('node' in timer) || run.moves.length <= shortRun) return false;
    const [positions, candidate] = [[...run.logs.keys()], positionOf(timer.node)];
    return positions.some((other) => {
      const order = positions.with(candidate, other).with(other, candidate);
      const swapped = steps.slice(0, start).concat(withNodes(steps.slice(start), order));
      return swapped.some((_, at) => improves(run.logs, swapped.toSpliced(at, 1)));
    });
  }

  for (let before = null; before !== best;) {
    before = best;
    removeRanges();
    while (removeNodes() || simplifyOpening() || removeCopy() || storeBeginning());
    if (before === best && !removePair()) swapCandidate();
  }
  return best;
}

/** All pairs of positions, also those of a position with itself. */
function pairsOf(count: number): number[][] {
  const positions = [...Array(count).keys()];
  return positions.flatMap((first) => positions.slice(first).map((second) => [first, second]));
}

const positionOf = (id: string) => Number(id.slice(1)) - 1;

/** Numbers the nodes at these positions anew. The others become n0, so their steps are impossible. */
function withNodes(steps: readonly Step[], kept: readonly number[]): Step[] {
  const rename = (id: string) => `n${kept.indexOf(positionOf(id)) + 1}`;
  return steps.map((step) =>
    'node' in step
      ? { ...step, node: rename(step.node) }
      : { ...step, mail: { ...step.mail, from: rename(step.mail.from), to: rename(step.mail.to) } },
  );
}

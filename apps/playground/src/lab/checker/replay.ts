import type { CoreOptions, RaftCore } from '@quorate/raft/internals';
import { askOf, type Call, recordedAnswers } from './calls.js';
import { Cluster } from './cluster.js';
import { coresOf } from './cores.js';
import { type Damage, severityOf } from './damage.js';
import { stallOf } from './ending.js';
import type { Run } from './run.js';

export interface Replay {
  readonly calls: readonly Call[];
  /** The position in `calls` of the call that did the harm. */
  readonly harmfulCall: number | null;
  readonly damage: Damage | null;
  /** Each node at the end, with the terms of its log; null if it is down. */
  readonly nodes: readonly (
    | (Pick<RaftCore, 'role' | 'term' | 'votedFor' | 'commitIndex'> & { log: number[] })
    | null
  )[];
}

/** Creates the cores of one simulation, which give the answers of a run. `replay` must have accepted the run. */
export function recordedCores(run: Run): (options: CoreOptions) => RaftCore {
  return coresOf(askOf(recordedAnswers(run)));
}

/** Plays a run with its recorded answers. Returns null if its logs, a move or an answer are impossible. */
export function clusterAfter(run: Run): Cluster | null {
  const cluster = new Cluster(run, recordedAnswers(run));
  if (cluster.watch.worst !== null) return null;
  cluster.follow(run.moves);
  return cluster.error === null && cluster.steps.length === run.moves.length ? cluster : null;
}

/** Finds out what happens in a run, without the student's code. Returns null if its logs, a move or an answer are impossible. */
export function replay(run: Run): Replay | null {
  const cluster = clusterAfter(run);
  if (cluster === null) return null;
  const { calls, watch, running } = cluster;
  const differing = calls.flatMap(({ differs }, at) => (differs ? at : []));
  const mayStall =
    run.reliableFrom !== null && differing.length > 0 && running.length > run.logs.length / 2;
  const damage = watch.worst ?? (mayStall ? stallOf(cluster) : null);

  /** Whether the damage is avoided if figure 2 answers this call and all later ones. */
  function isNeeded(call: number): boolean {
    const answers = run.answers.filter(([at]) => at < call);
    const other = new Cluster(run, recordedAnswers({ ...run, answers })).repeat(
      cluster?.steps ?? [],
    );
    return severityOf(other.watch.worst) < severityOf(watch.worst);
  }
  // Any wrong answer can prolong a stall, so the last one is marked.
  const harmfulCall = watch.worst ? differing.findLast(isNeeded) : damage && differing.at(-1);

  const nodes = cluster.nodes.map(({ isUp, core: { role, term, votedFor, commitIndex }, log }) =>
    isUp ? { role, term, votedFor, commitIndex, log: log.map((entry) => entry.term) } : null,
  );
  return { calls, harmfulCall: harmfulCall ?? null, damage, nodes };
}

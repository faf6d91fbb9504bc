import { Random } from '@quorate/raft-sim/parts';
import type { Answers, Call, CodeError, Comparison } from './calls.js';
import { Cluster, type Step } from './cluster.js';
import { smallestDifference } from './comparison.js';
import { type Damage, severities } from './damage.js';
import { Episodes } from './episodes.js';
import { type Failure, isBetter, judge, shortRun } from './failure.js';
import { drawOpening, simplestOpening } from './openings.js';
import { clusterAfter, replay } from './replay.js';
import { limits, type Opening, type Run, type Scenario } from './run.js';
import { shrink } from './shrink.js';

interface CheckOptions {
  /** Default 1. */
  readonly seed?: number;
  /** The most runs that the search tries. Default 4,000. */
  readonly runs?: number;
  /** Failing runs of earlier checks. They are tried first. */
  readonly earlierRuns?: readonly Run[];
  /** Written for known bugs. The first that ends in a clear safety violation is reported without a search. */
  readonly scenarios?: readonly Scenario[];
  /** Called after each run, and with an unchanged count while a run is shortened or single calls are compared. */
  readonly onProgress?: (runs: number) => void;
}

/** `runs` counts the runs that were tried. No number of runs is a proof. */
export type Verdict = { readonly runs: number } & (
  | { readonly type: 'agrees' }
  | { readonly type: 'differs'; readonly example: Comparison }
  | {
      readonly type: 'unsafe' | 'no-progress';
      readonly run: Run;
      readonly damage: Damage;
      readonly isEarlierRun: boolean;
    }
  /** The run ends before the move with the failing call. It is missing if the call was not part of a run. */
  | { readonly type: 'error'; readonly error: CodeError; readonly run?: Run }
);

/** Rounds of an ending. A stall must outlast many, but few are enough to recognize it again. */
const patience = { first: 30, again: 4 };
/** After the first failure, the search looks for a worse or shorter one for this many runs. */
const furtherRuns = 1_000;
/** How many failures of one severity are shortened, if it is worse than that of the best short run, or equal to it. */
const shrinks = { worse: 10, equal: 3 };

/** Searches for a run in which a student's answers fail. The same answers and options give the same verdict. */
export function check(answers: Answers, options: CheckOptions = {}): Verdict {
  return new Search(answers, options).verdict();
}

class Search {
  readonly #random: Random;
  #runs = 0;
  #best: Failure | null = null;
  #example: Call | null = null;
  readonly #shrinks = new Map<number, number>();
  /** Beginnings of runs that end with an answer that figure 2 would not give. */
  readonly #beginnings: { opening: Opening; steps: readonly Step[] }[] = [];

  constructor(
    private readonly answers: Answers,
    private readonly options: CheckOptions,
  ) {
    this.#random = new Random(options.seed ?? 1);
  }

  verdict(): Verdict {
    for (const run of this.options.earlierRuns ?? []) {
      const cluster = new Cluster(run, this.answers).repeat(clusterAfter(run)?.steps ?? []);
      this.#finish(cluster, true);
      if (this.#best) break;
    }
    const isEarlierRun = this.#best !== null;
    for (const scenario of this.options.scenarios ?? []) this.#best ??= this.#play(scenario);
    if (this.#best === null) this.#search();
    const [runs, best] = [this.#runs, this.#best];
    if (best === null) return this.#compare();
    if (best.error) return { type: 'error', runs, error: best.error, run: best.run };
    const damage = replay(best.run)?.damage;
    if (!damage) throw new Error('The lab found a failing run, but cannot reproduce it.');
    const type = best.severity === severities.stall ? 'no-progress' : 'unsafe';
    return { type, runs, run: best.run, damage, isEarlierRun };
  }

  #play(scenario: Scenario): Failure | null {
    this.#runs++;
    const failure = judge(new Cluster(scenario, this.answers).follow(scenario.moves), 0);
    return failure && failure.severity >= severities.commands ? failure : null;
  }

  #compare(): Verdict {
    const runs = this.#runs;
    const { seed = 1, onProgress } = this.options;
    const found =
      smallestDifference(this.answers, new Random(seed), () => onProgress?.(runs)) ?? this.#example;
    if (found === null) return { type: 'agrees', runs };
    return 'message' in found
      ? { type: 'error', runs, error: found }
      : { type: 'differs', runs, example: found };
  }

  #search(): void {
    let { runs: end = 4_000 } = this.options;
    this.#finish(new Cluster(simplestOpening, this.answers), true);
    while (this.#runs < end) {
      // An impossible answer may also do damage in another run, which shows better what is wrong with it.
      if (this.#best?.error && !this.#best.error.isImpossible) return;
      const cluster = this.#draw();
      const seeksStall = (this.#best?.severity ?? 0) <= severities.stall && !this.#hasShortRun;
      const hasEnding = seeksStall && this.#random.chance(0.2);
      for (const node of hasEnding ? this.#random.some(cluster.running, 0.25) : []) {
        if (cluster.running.length - 1 > cluster.nodes.length / 2) cluster.act('crash', node);
      }
      this.#finish(cluster, hasEnding);
      if (!this.#hasShortRun) continue;
      end = Math.min(end, this.#runs + furtherRuns);
      if (this.#best?.severity === severities.worst && !this.#mayShrink(severities.worst)) return;
    }
  }

  get #hasShortRun(): boolean {
    return this.#best !== null && this.#best.run.moves.length <= shortRun;
  }

  /** Plays a variation of the best unsafe run, or continues after a differing answer, or plays a new run. */
  #draw(): Cluster {
    const [random, best] = [this.#random, this.#best];
    const play = (cluster: Cluster, lengths: number[]) => {
      // A rule that commits too little with few pending entries may commit too much with many.
      new Episodes(cluster, random, best?.severity === severities.stall ? ['burst'] : []).play(
        random.pick(lengths),
      );
      return cluster;
    };
    if (best && best.severity >= severities.rule && random.chance(0.5)) {
      const cut = random.integer([0, best.steps.length]);
      const cluster = new Cluster(best.run, this.answers).repeat(best.steps.slice(0, cut));
      return play(play(cluster, [0, 1, 4]).repeat(best.steps.slice(cut)), [6, 12]);
    }
    if (this.#beginnings.length > 0 && random.chance(0.6)) {
      const [one, other] = [random.pick(this.#beginnings), random.pick(this.#beginnings)];
      const { opening, steps } = one.steps.length < other.steps.length ? one : other;
      return play(new Cluster(opening, this.answers).repeat(steps), [8, 16, 24]);
    }
    return play(new Cluster(drawOpening(random), this.answers), [12, 24, 40]);
  }

  #finish(cluster: Cluster, hasEnding: boolean): void {
    const failure = judge(cluster, hasEnding ? patience.first : 0);
    this.#runs++;
    this.options.onProgress?.(this.#runs);
    const differing = cluster.calls.filter(({ differs }) => differs);
    this.#example ??= differing[0] ?? null;
    // Only new moves count, or copies of one beginning would soon replace all others.
    const early = differing.filter(({ move }) => move >= cluster.repeated && move < 30);
    if (early.length > 0) {
      const steps = cluster.steps.slice(0, this.#random.pick(early).move + 1);
      this.#beginnings.push({ opening: cluster.opening, steps });
      if (this.#beginnings.length > 100) this.#beginnings.shift();
    }
    if (failure) this.#consider(failure);
  }

  #mayShrink(severity: number): boolean {
    const shown = this.#hasShortRun ? (this.#best?.severity ?? 0) : severities.none;
    const allowed = severity > shown ? shrinks.worse : shrinks.equal;
    return severity >= shown && (this.#shrinks.get(severity) ?? 0) < allowed;
  }

  #consider(found: Failure): void {
    const { severity } = found;
    if (!this.#mayShrink(severity)) return;
    this.#shrinks.set(severity, (this.#shrinks.get(severity) ?? 0) + 1);
    // Further runs with these beginnings would shrink to the same run.
    this.#beginnings.length = 0;
    const failure = shrink(
      found,
      (opening, steps) => {
        this.options.onProgress?.(this.#runs);
        return new Cluster(opening, this.answers).repeat(steps);
      },
      (cluster) => judge(cluster, severity === severities.stall ? patience.again : 0),
    );
    const best = this.#best;
    const fitsBoard = failure.run.moves.length <= limits.moves;
    if (fitsBoard && (best === null || isBetter(failure, best))) this.#best = failure;
  }
}

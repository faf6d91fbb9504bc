import { addCounts, noCounts } from '../journal.js';
import type { FaultKind } from '../faults/fault-kinds.js';
import { formatReport, type SimulationReport } from '../report.js';
import { runSeedsOn, type Job, type Runner } from './job.js';
import { nodesOf, type Options } from './options.js';
import { addressToWatch, print, timeLeft } from './output.js';

const betweenProgressMs = 10_000;
/** One seed of so many has planned changes instead of faults. */
const plannedEvery = 8;

/** Runs many seeds and prints the results. @returns the exit code */
export async function runSeeds(runners: readonly Runner[], options: Options): Promise<number> {
  const { from, seeds } = options;
  const tally = new Tally();
  const timer = setInterval(() => print(tally.progress(seeds)), betweenProgressMs);
  const ended = (report: SimulationReport) => {
    tally.add(report);
    if (report.violation !== null) {
      print(`\n${formatReport(report)}\n${waysToRepeat(report, options)}\n`);
    }
    return 'go on' as const;
  };
  try {
    await runSeedsOn(runners, [from, from + seeds - 1], (seed) => jobOf(seed, options), ended);
  } finally {
    clearInterval(timer);
  }
  for (const { seed, uncounted } of tally.uncounted) {
    print(`seed ${seed} does not count: ${uncounted}`);
  }
  print(tally.summary());
  for (const report of tally.violations) print(waysToRepeat(report, options));
  return tally.violations.length === 0 ? 0 : 1;
}

export function jobOf(
  seed: number,
  { nodes, steps, mode }: Options,
): Extract<Job, { type: 'seed' }> {
  const run = { seed, nodes: nodesOf(seed, nodes), ...(steps !== undefined && { steps }) };
  const planned = mode === undefined ? seed % plannedEvery === 0 : mode === 'no-faults';
  const [store, careless, distant] = [mode === 'store', mode === 'careless', mode === 'distant'];
  return { type: 'seed', store, planned, careless, distant, run };
}

function waysToRepeat(report: SimulationReport, options: Options): string {
  const address = addressToWatch(jobOf(report.seed, options), report);
  return `to repeat it: ${commandFor(report, options)}\nto watch it: npm run playground, then open ${address}`;
}

/** The command that repeats a run exactly. */
function commandFor({ seed, nodes }: SimulationReport, { steps, mode }: Options): string {
  const kind = mode === undefined ? '' : ` --${mode}`;
  const bound = steps === undefined ? '' : ` --steps ${steps}`;
  return `npm run sim -- --seed ${seed} --nodes ${nodes}${bound}${kind} --trace`;
}

/** Adds up the counts of many runs. */
export class Tally {
  seeds = 0;
  readonly violations: SimulationReport[] = [];
  readonly uncounted: SimulationReport[] = [];
  private virtualMs = 0;
  private readonly counts = noCounts();
  private readonly begun = performance.now();

  add(report: SimulationReport): void {
    this.seeds++;
    this.virtualMs += report.virtualMs;
    addCounts(this.counts, report.counts);
    if (report.violation !== null) this.violations.push(report);
    else if (report.uncounted !== null) this.uncounted.push(report);
  }

  /** Average since the start. */
  get seedsPerSecond(): number {
    return this.seeds / ((performance.now() - this.begun) / 1000);
  }

  progress(of: number): string {
    const speed = `${this.seedsPerSecond.toFixed(1)} seeds a second`;
    const left = timeLeft(this.seeds, of, performance.now() - this.begun);
    return `${inWords(this.seeds)} of ${inWords(of)} seeds, ${speed}, ${inWords(this.violations.length)} violations, ${left}`;
  }

  summary(): string {
    const { counts, uncounted, violations } = this;
    const rows: (readonly [string, number | string])[] = [
      ['seeds run', this.seeds],
      ['seeds a second', this.seedsPerSecond.toFixed(1)],
      ['virtual hours', (this.virtualMs / 3_600_000).toFixed(1)],
      ['steps', counts.steps],
      ['messages', counts.messages],
      ['elections won', counts.electionsWon],
      ['entries committed', counts.entriesCommitted],
      ['configurations committed', counts.configurationsCommitted],
      ['snapshots sent', counts.snapshotsRestored],
      ['reads of a log on disk', counts.logReads],
      ['writes acknowledged', counts.writesAcknowledged],
      ['writes refused', counts.writesRefused],
      ['writes of unknown outcome', counts.writesUnknown],
      ['reads answered', counts.readsAnswered],
      ['reads failed', counts.readsFailed],
      ['transactions', counts.transactions],
      ['expired keys and leases', counts.expiries],
      ['changes of locks', counts.lockChanges],
      ['lists', counts.lists],
      ['watch events', counts.watchEvents],
      ['process starts', counts.starts],
      ['incomplete writes removed', counts.tornWritesCut],
      ['damaged volumes refused', counts.volumesRefused],
      ['corrupted frames', counts.framesGarbled],
      ['connections closed because of them', counts.streamsBroken],
      ...(Object.keys(counts.faults) as FaultKind[])
        .sort()
        .map((kind) => [`fault: ${kind}`, counts.faults[kind]] as const),
      ['runs with too little progress', uncounted.length],
      ['undetermined histories', counts.historiesUndetermined],
      ['violations', violations.length],
    ];
    const width = Math.max(...rows.map(([name]) => name.length));
    return rows.map(([name, value]) => `${name.padEnd(width)}  ${inWords(value)}`).join('\n');
  }
}

function inWords(value: number | string): string {
  return typeof value === 'number' ? value.toLocaleString('en') : value;
}

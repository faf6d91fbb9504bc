import { formatReport, type SimulationReport } from '../report.js';
import { type Job, type Runner, runSeedsOn } from './job.js';
import { nodesOf, type Options } from './options.js';
import { addressToWatch, print } from './output.js';
import { Tally } from './tally.js';

const betweenProgressMs = 10_000;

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

function jobOf(seed: number, { nodes, steps, store }: Options): Job {
  const run = { seed, nodes: nodesOf(seed, nodes), ...(steps !== undefined && { steps }) };
  return { type: 'seed', store, run };
}

function waysToRepeat(report: SimulationReport, options: Options): string {
  const address = addressToWatch(jobOf(report.seed, options), report);
  return `to repeat it: ${commandFor(report, options)}\nto watch it: npm run playground, then open ${address}`;
}

/** The command that repeats a run exactly. */
function commandFor({ seed, nodes }: SimulationReport, { steps, store }: Options): string {
  const bound = steps === undefined ? '' : ` --steps ${steps}`;
  return `npm run sim -- --seed ${seed} --nodes ${nodes}${bound}${store ? ' --store' : ''} --trace`;
}

import { formatReport, type SimulationReport } from '../report.js';
import type { Job } from './job.js';
import { addressOfViolation } from './job-address.js';
import { nodesOf, type Options } from './options.js';
import { Tally } from './tally.js';
import { version } from './version.js';
import type { Workers } from './workers.js';

const betweenProgressMs = 10_000;

/** Runs many seeds and prints the results. @returns the exit code */
export async function runSeeds(workers: Workers, options: Options): Promise<number> {
  const tally = new Tally();
  const timer = setInterval(() => print(tally.progress(options.seeds)), betweenProgressMs);
  try {
    await workers.run(jobs(options), (_, report) => {
      tally.add(report);
      if (report.violation !== null) print(describeViolation(report, options));
      return 'go on';
    });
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

function* jobs(options: Options) {
  const { seeds, from, nodes } = options;
  for (let seed = from; seed < from + seeds; seed++) {
    yield jobOf({ seed, nodes: nodesOf(seed, nodes) }, options);
  }
}

function jobOf(
  { seed, nodes }: Pick<SimulationReport, 'seed' | 'nodes'>,
  { steps, store }: Options,
): Job {
  return {
    type: 'seed',
    store,
    run: steps === undefined ? { seed, nodes } : { seed, nodes, steps },
  };
}

function describeViolation(report: SimulationReport, options: Options): string {
  return `\n${formatReport(report)}\n${waysToRepeat(report, options)}\n`;
}

function waysToRepeat(report: SimulationReport, options: Options): string {
  const at = report.violation?.at ?? 0;
  const address = addressOfViolation(jobOf(report, options), at, version);
  return `to repeat it: ${commandFor(report, options)}\nto watch it: npm run playground, then open ${address}`;
}

/** The command that repeats a run exactly. */
function commandFor({ seed, nodes }: SimulationReport, { steps, store }: Options): string {
  const bound = steps === undefined ? '' : ` --steps ${steps}`;
  return `npm run sim -- --seed ${seed} --nodes ${nodes}${bound}${store ? ' --store' : ''} --trace`;
}

function print(text: string): void {
  process.stdout.write(`${text}\n`);
}

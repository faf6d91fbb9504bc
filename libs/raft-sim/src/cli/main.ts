import { availableParallelism } from 'node:os';
import { formatReport } from '../report.js';
import { runJob } from './job.js';
import { help, nodesOf, type Options, readOptions, UsageError } from './options.js';
import { print } from './output.js';
import { huntAll, recordAll } from './planted.js';
import { runSeeds } from './seeds.js';
import { withWorkers } from './workers.js';

const wholeStory = 10_000_000;

async function main(args: readonly string[]): Promise<number> {
  const options = readOptions(args, availableParallelism());
  if (options.help) {
    process.stdout.write(help);
    return 0;
  }
  if (options.trace) return trace(options);
  return withWorkers(options.workers, (runners) => {
    if (options.record) return recordAll(runners);
    return options.planted ? huntAll(runners) : runSeeds(runners, options);
  });
}

/** Repeats one run and prints all of its events. */
async function trace({ from: seed, nodes, steps, store }: Options): Promise<number> {
  const bounds = steps === undefined ? {} : { steps };
  const size = nodesOf(seed, nodes);
  const run = { seed, nodes: size, ...bounds, storyLines: wholeStory };
  const report = await runJob({ type: 'seed', run, store });
  for (const line of report.story) print(line);
  const violation = report.violation === null ? null : { ...report.violation, story: [] };
  print(formatReport({ ...report, violation }));
  return violation === null ? 0 : 1;
}

try {
  process.exitCode = await main(process.argv.slice(2));
} catch (error) {
  if (!(error instanceof UsageError)) throw error;
  process.stderr.write(`${error.message} --help shows all options.\n`);
  process.exitCode = 2;
}

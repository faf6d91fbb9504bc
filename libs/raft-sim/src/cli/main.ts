import { once } from 'node:events';
import { availableParallelism } from 'node:os';
import { Worker } from 'node:worker_threads';
import { formatReport, type SimulationReport } from '../report.js';
import { runJob, type Runner } from './job.js';
import { help, readOptions, type Options } from './options.js';
import { print } from './output.js';
import { huntAll, recordAll } from './planted.js';
import { jobOf, runSeeds } from './seeds.js';
import { runCommand } from './usage.js';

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
async function trace(options: Options): Promise<number> {
  const job = jobOf(options.from, options);
  const report = await runJob({ ...job, run: { ...job.run, storyLines: wholeStory } });
  for (const line of report.story) print(line);
  const violation = report.violation === null ? null : { ...report.violation, story: [] };
  print(formatReport({ ...report, violation }));
  return violation === null ? 0 : 1;
}

/** A run creates many short-lived objects. With a larger young generation, fewer of them are copied. */
const resourceLimits = { maxYoungGenerationSizeMb: 192 };

/** Calls `use` with one runner for each worker thread, and ends the threads afterwards. */
async function withWorkers<T>(
  count: number,
  use: (runners: readonly Runner[]) => Promise<T>,
): Promise<T> {
  const file = new URL('./worker.js', import.meta.url);
  const workers = Array.from({ length: count }, () => new Worker(file, { resourceLimits }));
  try {
    return await use(workers.map(runnerIn));
  } finally {
    await Promise.all(workers.map((worker) => worker.terminate()));
  }
}

function runnerIn(worker: Worker): Runner {
  return async (job) => {
    worker.postMessage(job);
    const [report] = (await once(worker, 'message')) as [SimulationReport];
    return report;
  };
}

await runCommand(main);

import { once } from 'node:events';
import { Worker } from 'node:worker_threads';
import type { SimulationReport } from '../report.js';
import type { Runner } from './job.js';

/** A run creates many short-lived objects. With a larger young generation, fewer of them are copied. */
const resourceLimits = { maxYoungGenerationSizeMb: 192 };

/** Calls `use` with one runner for each worker thread, and ends the threads afterwards. */
export async function withWorkers<T>(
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

import { allPlanted } from '../planted/all.js';
import { simulatePlanted } from '../planted/hunt.js';
import type { SimulationReport } from '../report.js';
import { simulate, type SimulationOptions } from '../simulate.js';
import { storeRun } from '../store/store-run.js';
import type { Spectator } from '../world/spectator.js';

/** Everything that determines one run. Can be sent to a worker thread. */
export type Job =
  | {
      readonly type: 'seed';
      readonly run: Omit<SimulationOptions, 'workload'>;
      readonly store?: boolean;
    }
  | { readonly type: 'planted'; readonly seed: number; readonly name: string };

/** @param spectator see `SimulationOptions` */
export async function runJob(job: Job, spectator?: Spectator): Promise<SimulationReport> {
  if (job.type === 'seed') {
    return simulate({ ...(job.store === true && storeRun()), ...job.run, spectator });
  }
  const planted = allPlanted.find(({ name }) => name === job.name);
  if (planted === undefined) throw new RangeError(`there is no planted fault named ${job.name}`);
  return simulatePlanted(planted, job.seed, spectator);
}

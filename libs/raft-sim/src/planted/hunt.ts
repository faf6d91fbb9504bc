import { rules } from '../oracles/rules.js';
import type { SimulationReport } from '../report.js';
import { simulate } from '../simulate.js';
import { storeRun } from '../store/store-run.js';
import type { Spectator } from '../world/spectator.js';
import type { Planted } from './planted.js';

/** If no seed up to this one finds a planted fault, the simulator has a bug. */
export const mostSeeds = 2000;

/** Runs one seed with this fault. */
export function simulatePlanted(
  planted: Planted,
  seed: number,
  spectator?: Spectator,
): Promise<SimulationReport> {
  const { product, store, weather = {}, nodes = 3 } = planted;
  const run = store && storeRun(store);
  return simulate({
    ...run,
    seed,
    nodes,
    weather: { ...run?.weather, ...weather },
    product,
    spectator,
  });
}

/** Whether the run broke a rule that this fault is expected to break. */
export function isFound({ breaks }: Planted, { violation }: SimulationReport): boolean {
  return violation !== null && breaks.some((name) => rules[name].name === violation.rule.name);
}

/** Searches from seed 1. @returns the first report that finds the fault; null if none does */
export async function hunt(planted: Planted, seeds: number): Promise<SimulationReport | null> {
  for (let seed = 1; seed <= seeds; seed++) {
    const report = await simulatePlanted(planted, seed);
    if (isFound(planted, report)) return report;
  }
  return null;
}

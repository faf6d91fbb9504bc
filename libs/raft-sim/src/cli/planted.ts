import { readFileSync, writeFileSync } from 'node:fs';
import { rules } from '../oracles/rules.js';
import { allPlanted } from '../planted/all.js';
import type { Planted } from '../planted/planted.js';
import type { SimulationReport } from '../report.js';
import type { Span } from '../time/random.js';
import { type Runner, runSeedsOn } from './job.js';
import { addressToWatch, print, timeLeft } from './output.js';

/** If no seed up to this number finds a planted fault, the simulator has a bug. */
export const mostSeeds = 2000;
const notFound = `NOT FOUND within ${mostSeeds} seeds`;

/**
 * The search for a seed to record ends after 3 finds, or after 12 seeds if one of them has found the fault. The seed
 * with the shortest run is recorded.
 */
const enoughFinds = 3;
const enoughSeeds = 12;

/** The path is the same from `src` and from `dist`. */
const recordsFile = new URL('../../recorded-seeds.json', import.meta.url);

/**
 * Runs seeds with a planted fault. Without `isEnough`, the search ends at the first find.
 * @returns the runs that broke an expected rule, the lowest seed first
 */
export async function findSeeds(
  runners: readonly Runner[],
  { name, breaks }: Planted,
  seeds: Span,
  isEnough: (finds: number, seed: number) => boolean = () => true,
): Promise<SimulationReport[]> {
  const finds: SimulationReport[] = [];
  const jobOf = (seed: number) => ({ type: 'planted', seed, name }) as const;
  await runSeedsOn(runners, seeds, jobOf, (report) => {
    if (breaks.some((rule) => rules[rule].name === report.violation?.rule.name)) finds.push(report);
    return finds.length > 0 && isEnough(finds.length, report.seed) ? 'enough' : 'go on';
  });
  return finds.sort((a, b) => a.seed - b.seed);
}

/** Searches from seed 1 for each planted fault. @returns the exit code */
export async function huntAll(runners: readonly Runner[]): Promise<number> {
  const width = Math.max(...allPlanted.map(({ name }) => name.length));
  const begun = performance.now();
  let finds = 0;
  for (const [done, planted] of allPlanted.entries()) {
    const { name } = planted;
    const [found] = await findSeeds(runners, planted, [1, mostSeeds]);
    const how = found
      ? `seed ${String(found.seed).padStart(4)}: ${found.violation?.rule.name ?? ''}`
      : notFound;
    const left = timeLeft(done + 1, allPlanted.length, performance.now() - begun);
    print(`${name.padEnd(width)}  ${how} (${left})`);
    if (found === undefined) continue;
    finds++;
    print(`  ${addressToWatch({ type: 'planted', seed: found.seed, name }, found)}`);
  }
  print(
    `${finds} of ${allPlanted.length} planted faults were found. To watch one: npm run playground, then open its address`,
  );
  return finds === allPlanted.length ? 0 : 1;
}

/**
 * Records a new seed for each planted fault that its recorded seed no longer finds. Writes each seed at once,
 * so that an interrupted run keeps its results.
 * @returns the exit code
 */
export async function recordAll(runners: readonly Runner[]): Promise<number> {
  const records = readRecords();
  const isEnough = (finds: number, seed: number) => finds >= enoughFinds || seed >= enoughSeeds;
  const begun = performance.now();
  let exitCode = 0;
  for (const [done, planted] of allPlanted.entries()) {
    const known = records[planted.name];
    const again = known === undefined ? [] : await findSeeds(runners, planted, [known, known]);
    if (again.length > 0) continue;
    const finds = await findSeeds(runners, planted, [1, mostSeeds], isEnough);
    const [quickest] = finds.sort((a, b) => a.counts.steps - b.counts.steps);
    if (quickest === undefined) exitCode = 1;
    else {
      records[planted.name] = quickest.seed;
      writeRecords(records);
    }
    const how = quickest ? `seed ${quickest.seed}, after ${quickest.counts.steps} steps` : notFound;
    const left = timeLeft(done + 1, allPlanted.length, performance.now() - begun);
    print(`${planted.name}: ${how} (${left})`);
  }
  return exitCode;
}

/** A seed that finds each planted fault soon, by the name of the fault. */
export function readRecords(): Record<string, number> {
  return JSON.parse(readFileSync(recordsFile, 'utf8')) as Record<string, number>;
}

/** Writes the records in the order of the faults, and leaves out faults that no longer exist. */
function writeRecords(records: Record<string, number>): void {
  const names = allPlanted.map(({ name }) => name);
  writeFileSync(recordsFile, `${JSON.stringify(records, names, 2)}\n`);
}

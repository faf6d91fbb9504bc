import { expect, it } from 'vitest';
import { failuresIn } from './simulation/bounds.js';
import { plantedBugs } from './simulation/planted.js';
import { seedsIn, Simulator } from './simulation/simulator.js';

const simulator = new Simulator();

it.each(seedsIn(1, 14))('the client keeps its guarantees and bounds in seed %i', async (seed) => {
  const report = await simulator.run(seed);
  expect(failuresIn([report])).toEqual([]);
  const { channel, ...others } = report.counts;
  expect(channel > 100).toBe(report.transport === 'channel');
  expect(Math.min(...Object.values(others))).toBeGreaterThan(10);
});

it('a seed determines its run, whatever the process has run before', async () => {
  const first = await simulator.run(15);
  expect(await simulator.run(15)).toEqual(first);
});

it.each(Object.entries(plantedBugs))('the simulation finds that %s', async (_name, bug) => {
  const client = await simulator.clientWith(bug);
  const broken: string[] = [];
  for (let seed = 1; seed <= 12 && !broken.includes(bug.rule); seed++) {
    broken.push(...Object.keys((await simulator.run(seed, client)).violations));
  }
  expect(broken).toContain(bug.rule);
});

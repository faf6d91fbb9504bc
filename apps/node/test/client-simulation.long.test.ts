import { availableParallelism } from 'node:os';
import { join } from 'node:path';
import { releasedCheckout } from '@quorate/test-kit';
import { expect, it } from 'vitest';
import { delayTable, failuresIn } from './simulation/bounds.js';
import type { Report } from './simulation/run.js';
import { seedsIn, Simulator } from './simulation/simulator.js';

const { SEEDS = '1-1000', CLIENT, TRACE } = process.env;
const seeds = seedsIn(...(SEEDS.split('-').map(Number) as [number, number?]));
// A new process needs about ten seeds to warm up.
const processes = Math.min(availableParallelism(), Math.ceil(seeds.length / 20));
const simulators = Array.from({ length: processes }, () => new Simulator());

it(`the client keeps its guarantees and bounds in the seeds ${SEEDS}`, { timeout: 0 }, async () => {
  const client = CLIENT === 'previous' ? join(await releasedCheckout(), 'built/client.js') : CLIENT;
  const waiting = seeds.values();
  const reports: Report[] = [];
  await Promise.all(
    simulators.map(async (simulator) => {
      for (const seed of waiting) reports.push(await simulator.run(seed, client, TRACE === 'on'));
    }),
  );
  reports.sort((a, b) => a.seed - b.seed);
  console.log(delayTable(reports));
  expect(failuresIn(reports)).toEqual([]);
});

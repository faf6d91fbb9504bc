import { expect, test } from 'vitest';
import { simulate } from '../index.js';
import { readOptions } from './options.js';
import { jobOf, Tally } from './seeds.js';

test.each([
  [[], [8, 16]],
  [['--no-faults'], [7, 8, 9, 16]],
  [['--store'], []],
])('with the options %j, the seeds %j run without faults', (args, seeds) => {
  const options = readOptions(args, 1);
  expect([7, 8, 9, 16].filter((seed) => jobOf(seed, options).planned)).toEqual(seeds);
});

test('the summary adds up the counts of all runs, one line each', async () => {
  const tally = new Tally();
  const counted = await simulate({ seed: 1, durationMs: 4000 });
  const idle = await simulate({ seed: 2, durationMs: 100 });
  tally.add(counted);
  tally.add(idle);
  const summary = tally.summary();
  const writes = counted.counts.writesAcknowledged + idle.counts.writesAcknowledged;
  expect(summary).toMatch(/^seeds run +2$/m);
  expect(summary).toMatch(new RegExp(`^writes acknowledged +${writes}$`, 'm'));
  expect(summary).toMatch(/^runs with too little progress +1$/m);
  expect(summary).toMatch(/^violations +0$/m);
  expect(tally.progress(10)).toMatch(
    /^2 of 10 seeds, [\d.]+ seeds a second, 0 violations, about \d+ min left$/,
  );
});

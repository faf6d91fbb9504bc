import { isDeep } from '@quorate/test-kit/properties';
import { describe, expect, test } from 'vitest';
import { runJob } from '../cli/job.js';
import { findSeeds, mostSeeds, readRecords } from '../cli/planted.js';
import { allPlanted } from './all.js';

const recordCommand = 'npm run sim -- --planted --record';

/**
 * Remaining runs for faults whose recorded seed is stale. Shared by all faults, so that the test stays fast.
 */
let searches = 20;

/** Another fault breaks the same rule in a much shorter run. */
const slowToFind = [
  'never-sends-again',
  'reads-without-proof',
  'reads-before-its-own-entry',
  'takes-the-state-later-than-its-index',
];
const candidates = allPlanted.filter(({ name }) => !slowToFind.includes(name));

/** One fault for each rule shows that the simulator checks that rule. */
const firstOfEachRule = candidates.filter(
  (planted) => planted === candidates.find(({ breaks }) => breaks[0] === planted.breaks[0]),
);

describe('the simulator finds the planted fault', () => {
  const records = readRecords();

  test.each(isDeep ? allPlanted : firstOfEachRule)('$name', async (planted) => {
    const seed = records[planted.name];
    if (seed !== undefined && (await findSeeds([runJob], planted, [seed, seed])).length > 0) return;

    const isNew = seed === undefined;
    const advice = `${planted.name} has ${isNew ? 'no' : 'a stale'} recorded seed: ${recordCommand} records one.`;
    console.warn(advice);
    const most = isNew ? mostSeeds : searches;
    const [found = null] = await findSeeds([runJob], planted, [1, most]);
    const tried = found?.seed ?? most;
    if (!isNew) searches -= tried;
    expect(
      found,
      `${planted.what}: not found by the seeds up to ${tried}. ${advice}`,
    ).not.toBeNull();
  });
});

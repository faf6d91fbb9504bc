import { expect, test } from 'vitest';
import { addCounts, noCounts } from '../journal.js';
import { formatReport, simulate } from '../index.js';
import { storeRun } from './store-run.js';

test('the store keeps its guarantees for transactions, expiry, locks, limits and watches under faults', async () => {
  const counts = noCounts();
  for (const seed of [1, 2, 3, 4, 5]) {
    const report = await simulate({ seed, ...storeRun() });
    if (report.violation !== null) expect.fail(formatReport(report));
    addCounts(counts, report.counts);
  }
  const { transactions, lists, expiries, lockChanges, watchEvents } = counts;
  expect(Math.min(transactions, lists, expiries, lockChanges, watchEvents)).toBeGreaterThan(20);
});

test('the same seed leads to exactly the same run of the store', async () => {
  const run = () => simulate({ seed: 2, ...storeRun(), durationMs: 5000, storyLines: 100_000 });
  expect(await run()).toEqual(await run());
});

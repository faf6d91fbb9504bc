import { expect, it, onTestFinished, vi } from 'vitest';
import { DeleteAuditAggregator } from './delete-audit-aggregator.js';

function setUp() {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const report = vi.fn();
  const sums = new DeleteAuditAggregator(report);
  return { report, sums, add: (who: string) => sums.add(who, 'here', ['q/😀', 'q/😁'], false) };
}

it('sums up the further removals of each token by the minute, until a minute has none', () => {
  const { report, sums, add } = setUp();
  expect([add('ann'), add('bob'), add('ann')]).toEqual([false, false, true]);
  sums.add('ann', 'there', ['q/a', 'q/b', 'qc'], true);
  vi.advanceTimersByTime(60_000);
  expect([add('ann'), add('bob')]).toEqual([true, false]);
  vi.advanceTimersByTime(120_000);
  expect(report.mock.calls).toEqual([
    ['ann', { address: 'several addresses', requests: 2, unknown: 1, keys: 5, prefix: 'q' }],
    ['ann', { address: 'here', requests: 1, unknown: 0, keys: 2, prefix: 'q/' }],
  ]);
  expect(add('ann')).toBe(false);
});

it('keeps no sum beyond 1,000 tokens, or after it has closed', () => {
  const { sums, add } = setUp();
  for (let n = 1; n <= 1001; n++) add(`${n}`);
  expect([add('1000'), add('1001')]).toEqual([true, false]);
  sums.close();
  expect([add('1000'), add('1000')]).toEqual([false, false]);
});

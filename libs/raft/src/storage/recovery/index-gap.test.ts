import { expect, it } from 'vitest';
import { indexAfterGap } from './index-gap.js';

it.each([1970, 2027, 9999])(
  'a restore with a clock in the year %i skips a billion indexes and leaves room for more',
  (year) => {
    const index = indexAfterGap(7, Date.UTC(year, 0));
    expect(index).toBeGreaterThan(1_000_000_000);
    expect(index).toBeLessThanOrEqual(2 ** 45);
  },
);

it('each restore continues above the cluster before it, whichever backup it takes', () => {
  const [start, minuteMs, entriesPerMinute] = [Date.UTC(2027, 0), 60_000, 1_000_000];
  const backups = [7];
  for (const [step, backup] of [0, 1, 1, 0, 4, 2].entries()) {
    const index = indexAfterGap(backups[backup]!, start + step * minuteMs);
    expect(index).toBeGreaterThan(backups.at(-1)!);
    backups.push(index + entriesPerMinute);
  }
});

it('a restore skips a billion indexes if the clock is behind its backup', () => {
  const backup = indexAfterGap(7, Date.UTC(2028, 0));
  expect(indexAfterGap(backup, Date.UTC(2027, 0))).toBe(backup + 1_000_000_000);
});

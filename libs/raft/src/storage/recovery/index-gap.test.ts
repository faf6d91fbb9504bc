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

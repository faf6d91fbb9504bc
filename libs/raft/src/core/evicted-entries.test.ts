import { describe, expect, test } from 'vitest';
import { command } from '../../test/cluster/messages.js';
import { EntryBatch } from './entry-batch.js';
import { EvictedEntries } from './evicted-entries.js';

/** The entries 3 to 8 in three spans, of the terms 2, 3 and 4. */
function threeSpans(): EvictedEntries {
  const evicted = new EvictedEntries({ index: 2, term: 1 });
  for (const term of [2, 3, 4]) evicted.add({ index: 2 * term, term, size: 10 });
  return evicted;
}

describe('evicted entries', () => {
  test('terms are known from the base to the last entry', () => {
    const terms = [1, 2, 3, 4, 5, 8, 9].map((index) => threeSpans().termAt(index));
    expect(terms).toEqual([undefined, 1, 2, 2, 3, 4, undefined]);
  });

  test('entries match across spans, but not beyond the last span', () => {
    expect(threeSpans().matches(4, EntryBatch.of([command(4, 2), command(5, 3)]))).toBe(true);
    expect(threeSpans().matches(8, EntryBatch.of([command(8, 4), command(9, 4)]))).toBe(false);
  });

  test.each([
    [30, 8, 2],
    [29, 8, 4],
    [9, 8, 8],
    [10, 6, 4],
    [20, 6, 2],
  ])('keeping %i bytes up to entry %i needs the base %i', (bytes, index, base) => {
    expect(threeSpans().baseKeeping(bytes, index)).toBe(base);
  });

  test('dropped entries no longer count towards the size', () => {
    const evicted = threeSpans();
    evicted.drop(6);
    evicted.drop(9);
    expect(evicted.base).toEqual({ index: 6, term: 3 });
    expect(evicted.baseKeeping(20, 8)).toBe(6);
  });
});

import { describe, expect, test } from 'vitest';
import { command } from '../../test/cluster/messages.js';
import { EntryBatch } from './entry-batch.js';
import { defaultLimits } from './options.js';
import { ReadAhead } from './read-ahead.js';

/** Holds the entries 5 to 8, each with a size of 33. */
function filled(): ReadAhead {
  const readAhead = new ReadAhead();
  readAhead.succeeded(EntryBatch.of([5, 6, 7, 8].map((index) => command(index, 1))));
  return readAhead;
}

describe('entries that were read for a follower', () => {
  test.each([
    [4, {}, []],
    [5, {}, [5, 6, 7, 8]],
    [8, {}, [8]],
    [9, {}, []],
    [10, {}, []],
    [6, { maxAppendEntries: 2 }, [6, 7]],
    [6, { maxAppendBytes: 66 }, [6, 7]],
    [6, { maxAppendBytes: 1 }, [6]],
  ])('a batch from %i with the limits %j has the entries %j', (from, limits, indexes) => {
    const batch = filled().batch(from, { ...defaultLimits, ...limits });
    expect(batch).toHaveLength(indexes.length);
    expect([...batch].map(({ index }) => index)).toEqual(indexes);
  });

  test('no entry is kept after a release', () => {
    const readAhead = filled();
    readAhead.release();
    expect(readAhead.batch(5, defaultLimits)).toHaveLength(0);
  });
});

test('the first read for a follower does not wait for a heartbeat', () => {
  expect(new ReadAhead().isPaused).toBe(false);
});

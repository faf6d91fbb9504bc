import { expect, test } from 'vitest';
import { entryOverhead } from '../../core/entry.js';
import { defaultLimits } from '../../core/options.js';
import { isSnapshotDue, LogGrowth } from './snapshot-taker.js';

const entryBytes = 100_000;
const large = new Uint8Array(entryBytes - entryOverhead);

/** The indexes of a member's next ten snapshots after the one at `start`, if each entry is written alone. */
function snapshotIndexes(stateBytes: number, turn: number, start = 0, data = large): number[] {
  const indexes: number[] = [];
  let growth = new LogGrowth();
  for (let index = start + 1; indexes.length < 10; index++) {
    growth.add({ index, term: 1, type: 'command', data });
    growth.writes++;
    if (!isSnapshotDue(growth, stateBytes, defaultLimits, turn)) continue;
    indexes.push(index);
    growth = new LogGrowth();
  }
  return indexes;
}

const gaps = (indexes: number[]) => indexes.slice(1).map((index, at) => index - indexes[at]!);

test.each([0, 60e6, 600e6, 900e6])(
  'a state of %d bytes is saved when the log has between half and all of its limit',
  (stateBytes) => {
    const limit = Math.max(stateBytes, defaultLimits.snapshotBytes) / entryBytes;
    const lengths = gaps([77, ...snapshotIndexes(stateBytes, 1 / 3, 77)]);
    expect(Math.min(...lengths)).toBeGreaterThanOrEqual(limit / 2);
    expect(Math.max(...lengths)).toBeLessThanOrEqual(limit);
  },
);

test('members take their snapshots far apart, also if they start from the same one', () => {
  const all = [0, 1, 2].flatMap((place) => snapshotIndexes(600e6 + place * 1e6, place / 3, 500));
  expect(Math.min(...gaps(all.sort((a, b) => a - b)))).toBeGreaterThan(600);
});

test('members with a log of small writes take turns, before that log outgrows the state', () => {
  const each = [0, 1, 2].map((place) => snapshotIndexes(60e6, place / 3, 500, new Uint8Array(8)));
  expect(Math.max(...each.flatMap(gaps)) * 512).toBeLessThan(60e6);
  expect(Math.min(...gaps(each.flat().sort((a, b) => a - b)))).toBeGreaterThan(10_000);
});

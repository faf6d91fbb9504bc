import { fc, test } from '@quorate/test-kit/properties';
import { describe, expect } from 'vitest';
import { type Entry, entrySize } from './entry.js';
import { EntryList } from './entry-list.js';
import { EntryBatch } from './entry-batch.js';

type Change =
  | { readonly type: 'append'; readonly count: number; readonly bytes: number }
  | { readonly type: 'truncate' | 'drop'; readonly share: number };

const share = fc.double({ min: 0, max: 1, noNaN: true });
const changes: fc.Arbitrary<readonly Change[]> = fc.array(
  fc.oneof(
    { weight: 4, arbitrary: appended(fc.integer({ min: 0, max: 50 }), [0, 1, 20]) },
    // These runs are too large to be merged.
    { weight: 1, arbitrary: appended(fc.integer({ min: 120, max: 140 }), [0, 1, 20]) },
    { weight: 1, arbitrary: appended(fc.integer({ min: 1, max: 3 }), [5_000]) },
    { weight: 2, arbitrary: fc.record({ type: fc.constantFrom('truncate', 'drop'), share }) },
  ),
  { maxLength: 15 },
);

function appended(count: fc.Arbitrary<number>, bytes: readonly number[]) {
  return fc.record({
    type: fc.constant('append' as const),
    count,
    bytes: fc.constantFrom(...bytes),
  });
}

function entry(index: number, term: number, bytes: number): Entry {
  const type = index % 5 === 0 ? 'session' : 'command';
  return { index, term, type, data: new Uint8Array(bytes).fill(index) };
}

/** Formats entries as text, which is faster to compare than many objects. */
function format(entries: Iterable<Entry>): string {
  const lines = [...entries].map(
    ({ index, term, type, data }) => `${index}@${term} ${type} ${data.length} of ${data[0]}`,
  );
  return lines.join('\n');
}

/** Applies the same changes to a list and to an array, which shows what the list must contain. */
function build(steps: readonly Change[]): { list: EntryList; model: readonly Entry[] } {
  const list = new EntryList();
  let model: Entry[] = [];
  let index = 0;
  for (const [step, change] of steps.entries()) {
    if (change.type === 'append') {
      const { count, bytes } = change;
      const added = Array.from({ length: count }, () => entry(++index, step, bytes));
      list.append(EntryBatch.of(added));
      model.push(...added);
    } else if (change.type === 'truncate') {
      model.length = Math.floor(change.share * model.length);
      list.truncate(model.length);
    } else {
      const count = Math.floor(change.share * model.length);
      model = model.slice(count);
      list.drop(count);
    }
  }
  return { list, model };
}

describe('EntryList', () => {
  test.prop([changes, share, share])('an entry list behaves like an array', (steps, from, to) => {
    const { list, model } = build(steps);
    expect(list.length).toBe(model.length);
    expect(format(list)).toBe(format(model));
    const [start, end] = [Math.floor(from * model.length), Math.floor(to * model.length)];
    expect(format(list.slice(start, end))).toBe(format(model.slice(start, end)));
    expect(list.at(start)).toEqual(model[start]);
    expect(list.termAt(start)).toBe(model[start]?.term);
    for (const outside of [-1, model.length]) {
      expect(list.at(outside)).toBeUndefined();
      expect(list.termAt(outside)).toBeUndefined();
    }
    const sessions = model.filter(({ type }) => type === 'session');
    expect(format(list.ofType('session'))).toBe(format(sessions));
    expect(list.size).toBe(model.reduce((sum, one) => sum + entrySize(one), 0));
  });

  test.prop([changes, share, changes])(
    'a slice does not change when its list changes',
    (steps, from, later) => {
      const { list, model } = build(steps);
      const start = Math.floor(from * model.length);
      const slice = list.slice(start, model.length);
      for (const change of later) {
        if (change.type === 'append') list.append(EntryBatch.of([entry(9, 9, change.bytes)]));
        else list[change.type](Math.floor(change.share * list.length));
      }
      expect(format(slice)).toBe(format(model.slice(start)));
    },
  );

  test('small runs are merged into one buffer, and large runs are not copied', () => {
    const list = new EntryList();
    const appendSmall = () => {
      for (let index = 1; index <= 128; index++) list.append(EntryBatch.of([entry(index, 1, 10)]));
      expect(list.at(0)?.data.buffer).toBe(list.at(127)?.data.buffer);
    };
    appendSmall();
    list.truncate(0);
    appendSmall();
    list.drop(128);
    appendSmall();
    const large = EntryBatch.of([entry(129, 1, 10_000)]);
    list.append(large);
    expect(list.at(128)?.data.buffer).toBe(large.at(0)?.data.buffer);
  });
});

test('a batch ends at an entry that does not fit, even if a later one would', () => {
  const list = new EntryList();
  for (const [i, bytes] of [0, 100, 0].entries()) {
    list.append(EntryBatch.of([entry(i + 1, 1, bytes)]));
  }
  expect(list.batch(0, 100, 3)).toHaveLength(1);
  expect(list.batch(0, 100, 3).bytes.buffer).toBe(list.at(0)?.data.buffer);
});

test('a list is not copied when a list is created from it', () => {
  const list = new EntryList();
  expect(EntryList.of(list)).toBe(list);
});

test.each([
  ['128 entries', 128, 0],
  ['8 KiB', 1, 8192 - 17],
])('a run of %s is not copied, and merges the small runs before it', (_, length, bytes) => {
  const list = new EntryList();
  const large = EntryBatch.of(Array.from({ length }, (_none, i) => entry(i + 3, 1, bytes)));
  for (const index of [1, 2]) list.append(EntryBatch.of([entry(index, 1, 1)]));
  list.append(large);
  expect(list.at(0)?.data.buffer).toBe(list.at(1)?.data.buffer);
  expect(list.at(2)?.data.buffer).toBe(large.bytes.buffer);
});

test('dropping entries does not cause a large run to be copied later', () => {
  const list = new EntryList();
  const large = EntryBatch.of([entry(1, 1, 10_000), entry(2, 1, 10_000)]);
  list.append(large);
  list.drop(1);
  list.append(EntryBatch.of([entry(3, 1, 1)]));
  list.append(EntryBatch.of([entry(4, 1, 10_000)]));
  expect(list.at(0)?.data.buffer).toBe(large.bytes.buffer);
});

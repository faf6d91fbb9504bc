import { fc, test } from '@quorate/test-kit/properties';
import { describe, expect } from 'vitest';
import { command } from '../../test/cluster/messages.js';
import { type Entry, entrySize, type EntryType } from './entry.js';
import { EntryBatch } from './entry-batch.js';

const number = fc.oneof(fc.nat(), fc.integer({ min: 0, max: 2 ** 47 }));
const entries: fc.Arbitrary<readonly Entry[]> = fc.array(
  fc.record({
    index: number,
    term: number,
    type: fc.constantFrom<EntryType>('command', 'configuration', 'noop', 'session'),
    data: fc.uint8Array({ maxLength: 40 }),
  }),
  { maxLength: 12 },
);

describe('EntryBatch', () => {
  test.prop([entries])('a run has the entries from which it was created', (model) => {
    const run = EntryBatch.of(model);
    expect([...run]).toEqual(model);
    expect(run).toHaveLength(model.length);
    for (const [position, one] of model.entries()) {
      expect(run.at(position)).toEqual(one);
      const { index, term, type } = one;
      expect([run.indexAt(position), run.termAt(position), run.typeAt(position)]).toEqual([
        index,
        term,
        type,
      ]);
      expect(run.ofType(type)).toEqual(model.filter((other) => other.type === type));
    }
    expect(run.at(-1)).toBeUndefined();
    expect(run.at(model.length)).toBeUndefined();
    expect(run.size).toBe(model.reduce((sum, one) => sum + entrySize(one), 0));
  });

  test.prop([entries, fc.uint8Array({ maxLength: 50 })])(
    'a run can be read from its bytes, even if other bytes follow',
    (model, following) => {
      const { bytes } = EntryBatch.of(model);
      const read = EntryBatch.read(Buffer.concat([bytes, following]), model.length);
      expect([...read]).toEqual(model);
      expect(Buffer.from(read.bytes)).toEqual(Buffer.from(bytes));
    },
  );

  test.prop([entries, fc.nat({ max: 12 }), fc.nat({ max: 12 })])(
    'joining the slices of a run returns the same entries and bytes',
    (model, one, other) => {
      const run = EntryBatch.of(model);
      const [from, to] = [
        Math.min(one, other, run.length),
        Math.min(Math.max(one, other), run.length),
      ];
      const parts = [run.slice(0, from), run.slice(from, to), run.slice(to, run.length)];
      expect([...(parts[1] ?? [])]).toEqual(model.slice(from, to));
      const joined = EntryBatch.join(parts);
      expect([...joined]).toEqual(model);
      expect(Buffer.from(joined.bytes)).toEqual(Buffer.from(run.bytes));
    },
  );

  test.prop([entries, fc.nat({ max: 400 })])(
    '`fitting` returns the largest number of entries within a size',
    (model, maxBytes) => {
      const run = EntryBatch.of(model);
      const count = run.fitting(maxBytes);
      expect(run.slice(0, count).size).toBeLessThanOrEqual(maxBytes);
      if (count < run.length) expect(run.slice(0, count + 1).size).toBeGreaterThan(maxBytes);
    },
  );

  test.prop([fc.uint8Array({ maxLength: 60 }), fc.nat({ max: 2 ** 32 - 1 })])(
    'reading arbitrary bytes returns the requested number of entries or throws a RangeError',
    (bytes, count) => {
      let run;
      try {
        run = EntryBatch.read(bytes, count);
      } catch (error) {
        expect(error).toBeInstanceOf(RangeError);
        return;
      }
      expect(run).toHaveLength(count);
      expect(run.bytes.length).toBeLessThanOrEqual(bytes.length);
    },
  );

  test('a compacted run uses at least half of its buffer', () => {
    const model: Entry[] = [{ index: 1, term: 1, type: 'command', data: Buffer.from('one') }];
    const { bytes } = EntryBatch.of(model);
    const inOwnBuffer = EntryBatch.read(bytes, 1);
    expect(inOwnBuffer.compacted()).toBe(inOwnBuffer);
    const largeBuffer = Buffer.alloc(1000);
    largeBuffer.set(bytes, 300);
    const compacted = EntryBatch.read(largeBuffer.subarray(300), 1).compacted();
    expect([...compacted]).toEqual([...inOwnBuffer]);
    expect(compacted.at(0)?.data.buffer.byteLength).toBe(bytes.length);
  });
});

describe('reading corrupt entries', () => {
  const { bytes } = EntryBatch.of([command(1, 1, 'x'.repeat(20)), command(2, 1, '')]);

  test.each([
    ['more entries than the bytes can hold', bytes, 4, 'truncated entries'],
    ['a truncated header', bytes.subarray(0, -1), 2, 'truncated entry'],
    ['truncated data', bytes.subarray(0, 36), 1, 'truncated entry'],
    ['an unknown type', bytes.with(12, 4), 1, 'unknown entry type'],
  ])('throws a RangeError for %s', (_, corrupt, count, message) => {
    expect(() => EntryBatch.read(corrupt, count)).toThrow(new RangeError(message));
  });

  test('an entry without data at the end of the bytes is not truncated', () => {
    expect(EntryBatch.read(bytes.subarray(37), 1).indexAt(0)).toBe(2);
  });
});

test('a run of more than 1 GiB is rejected', () => {
  const large = { ...command(1, 1), data: new Uint8Array(1024 ** 2) };
  expect(() => EntryBatch.of(Array<Entry>(1024).fill(large))).toThrow('over the limit');
});

test('a run is not copied when it is encoded again, joined alone or sliced whole', () => {
  const run = EntryBatch.of([command(1, 1)]);
  for (const same of [EntryBatch.of(run), EntryBatch.join([run]), run.slice(0, 1)]) {
    expect(same).toBe(run);
  }
});

test('JSON represents a run as an array of entries', () => {
  expect(JSON.parse(JSON.stringify(EntryBatch.of([command(7, 2)])))).toMatchObject([
    { index: 7, term: 2 },
  ]);
});

test('no entry fits into a size that is already exceeded', () => {
  expect(EntryBatch.of([command(1, 1)]).fitting(-1)).toBe(0);
});

test('a run that uses exactly half of its buffer is not copied', () => {
  const half = EntryBatch.of([command(1, 1), command(2, 1)]).slice(0, 1);
  expect(half.compacted()).toBe(half);
});

import { fc, test } from '@quorate/test-kit/properties';
import { describe, expect } from 'vitest';
import { type Entry, entrySize, type EntryType } from './entry.js';
import { EntryRun } from './entry-run.js';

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

describe('EntryRun', () => {
  test.prop([entries])('a run has the entries from which it was created', (model) => {
    const run = EntryRun.of(model);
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
      const { bytes } = EntryRun.of(model);
      const read = EntryRun.read(Buffer.concat([bytes, following]), model.length);
      expect([...read]).toEqual(model);
      expect(Buffer.from(read.bytes)).toEqual(Buffer.from(bytes));
    },
  );

  test.prop([entries, fc.nat({ max: 12 }), fc.nat({ max: 12 })])(
    'joining the slices of a run returns the same entries and bytes',
    (model, one, other) => {
      const run = EntryRun.of(model);
      const [from, to] = [
        Math.min(one, other, run.length),
        Math.min(Math.max(one, other), run.length),
      ];
      const parts = [run.slice(0, from), run.slice(from, to), run.slice(to, run.length)];
      expect([...(parts[1] ?? [])]).toEqual(model.slice(from, to));
      const joined = EntryRun.join(parts);
      expect([...joined]).toEqual(model);
      expect(Buffer.from(joined.bytes)).toEqual(Buffer.from(run.bytes));
    },
  );

  test.prop([entries, fc.nat({ max: 400 })])(
    '`fitting` returns the largest number of entries within a size',
    (model, maxBytes) => {
      const run = EntryRun.of(model);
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
        run = EntryRun.read(bytes, count);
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
    const { bytes } = EntryRun.of(model);
    const inOwnBuffer = EntryRun.read(bytes, 1);
    expect(inOwnBuffer.compacted()).toBe(inOwnBuffer);
    const largeBuffer = Buffer.alloc(1000);
    largeBuffer.set(bytes, 300);
    const compacted = EntryRun.read(largeBuffer.subarray(300), 1).compacted();
    expect([...compacted]).toEqual([...inOwnBuffer]);
    expect(compacted.at(0)?.data.buffer.byteLength).toBe(bytes.length);
  });
});

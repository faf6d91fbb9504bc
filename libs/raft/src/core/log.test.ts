import { fc, test } from '@quorate/test-kit/properties';
import { describe, expect } from 'vitest';
import { decodeConfiguration, encodeConfiguration } from './configuration.js';
import { type Entry, entrySize, type EntryType } from './entry.js';
import { RaftLog } from './log.js';

/** One change of a log: `added` replaces all entries from `from` on. */
interface Change {
  readonly from: number;
  readonly added: readonly { readonly bytes: number; readonly type: EntryType }[];
}

const changes: fc.Arbitrary<readonly Change[]> = fc.array(
  fc.record({
    from: fc.nat({ max: 30 }),
    added: fc.array(
      fc.record({
        bytes: fc.nat({ max: 20 }),
        type: fc.constantFrom<EntryType>('command', 'command', 'configuration', 'noop'),
      }),
      { maxLength: 8 },
    ),
  }),
  { maxLength: 12 },
);

function entry(index: number, term: number, type: EntryType, bytes: number): Entry {
  if (type !== 'configuration') return { index, term, type, data: new Uint8Array(bytes) };
  const member = {
    id: `S${index}`,
    address: '',
    incarnation: '',
    role: 'voter',
    promote: false,
  } as const;
  const data = encodeConfiguration({
    members: [{ ...member, attributes: {} }],
    outgoing: null,
  });
  return { index, term, type, data };
}

/** Applies the same changes to a log and to an array, which shows what the log must contain. Each change has a new term. */
function build(steps: readonly Change[]): {
  readonly log: RaftLog;
  readonly model: readonly Entry[];
} {
  const log = new RaftLog([]);
  const model: Entry[] = [];
  for (const [step, { from, added }] of steps.entries()) {
    const start = 1 + (from % (model.length + 1));
    if (start <= model.length) log.truncate(start);
    model.length = start - 1;
    const entries = added.map(({ type, bytes }, i) => entry(start + i, step + 1, type, bytes));
    log.append(entries);
    model.push(...entries);
  }
  return { log, model };
}

describe('RaftLog', () => {
  test.prop([changes])('a log has all entries that were appended and not truncated', (steps) => {
    const { log, model } = build(steps);
    expect(log.lastIndex).toBe(model.length);
    expect(log.firstIndex).toBe(model.length === 0 ? 0 : 1);
    expect(log.lastTerm).toBe(model.at(-1)?.term ?? 0);
    expect([...log.between(1, log.lastIndex)]).toEqual(model);
    for (const one of model) {
      expect(log.entryAt(one.index)).toEqual(one);
      expect(log.termAt(one.index)).toBe(one.term);
    }
    expect(log.entryAt(model.length + 1)).toBeUndefined();
  });

  test.prop([changes])('a log returns its last two configurations after any changes', (steps) => {
    const { log, model } = build(steps);
    const placed = model
      .filter(({ type }) => type === 'configuration')
      .map(({ index, data }) => ({ index, ...decodeConfiguration(data) }));
    const none = { index: 0, members: [], outgoing: null };
    expect(log.configuration).toEqual(placed.at(-1) ?? none);
    expect(log.previousConfiguration).toEqual(placed.at(-2) ?? none);
  });

  test.prop([changes])('a log created from the entries of another is equal to it', (steps) => {
    const { log, model } = build(steps);
    const again = new RaftLog(model);
    expect([...again.between(1, again.lastIndex)]).toEqual(model);
    expect(again.configuration).toEqual(log.configuration);
  });

  test.prop([changes, fc.nat({ max: 30 }), fc.nat({ max: 12 })])(
    '`lastIndexOfTermAtMost` returns the same index as a linear search',
    (steps, index, term) => {
      const { log, model } = build(steps);
      const fitting = model.filter((one) => one.index <= index && one.term <= term);
      expect(log.lastIndexOfTermAtMost(term, index)).toBe(fitting.at(-1)?.index ?? 0);
    },
  );

  const bounds = [fc.integer({ min: 1, max: 400 }), fc.integer({ min: 1, max: 6 })] as const;

  test.prop([changes, fc.nat({ max: 30 }), ...bounds])(
    'consecutive batches contain all entries, respect the limits and are never empty',
    (steps, from, maxBytes, maxCount) => {
      const { log, model } = build(steps);
      const start = 1 + (from % (model.length + 1));
      const sent: Entry[] = [];
      while (start + sent.length <= log.lastIndex) {
        const batch = log.batch(start + sent.length, maxBytes, maxCount);
        const bytes = [...batch].reduce((sum, { data }) => sum + data.length, 0);
        expect(batch.length).toBeGreaterThan(0);
        expect(batch.length).toBeLessThanOrEqual(maxCount);
        if (batch.length > 1) expect(bytes).toBeLessThanOrEqual(maxBytes);
        sent.push(...batch);
      }
      expect(sent).toEqual(model.slice(start - 1));
      expect(log.batch(log.lastIndex + 1, maxBytes, maxCount)).toHaveLength(0);
    },
  );

  test('the size limit of a batch includes the overhead of each entry', () => {
    const log = new RaftLog([]);
    log.append(Array.from({ length: 1000 }, (_, i) => entry(i + 1, 1, 'command', 0)));
    expect(log.batch(1, 1000, Infinity).length).toBeLessThan(1000);
  });

  test.prop([changes, fc.nat({ max: 30 }), fc.nat({ max: 12 })])(
    'the more up-to-date log has the higher last term, or the same one and more entries (paper §5.4.1)',
    (steps, lastIndex, lastTerm) => {
      const { log } = build(steps);
      const isOlder =
        lastTerm < log.lastTerm || (lastTerm === log.lastTerm && lastIndex < log.lastIndex);
      expect(log.isUpToDate(lastIndex, lastTerm)).toBe(!isOlder);
    },
  );

  test.prop([changes, fc.nat({ max: 30 }), changes])(
    'after its base, a compacted log behaves like the whole log',
    (steps, at, later) => {
      const { log, model: before } = build(steps);
      const model = [...before];
      const base = at % (model.length + 1);
      log.compact(base);
      let term = steps.length;
      for (const { from, added } of later) {
        const start = base + 1 + (from % (model.length - base + 1));
        if (start <= model.length) log.truncate(start);
        model.length = start - 1;
        term++;
        const entries = added.map(({ type, bytes }, i) => entry(start + i, term, type, bytes));
        log.append(entries);
        model.push(...entries);
      }
      const remaining = model.slice(base);
      expect(log.base).toEqual({ index: base, term: base === 0 ? 0 : model[base - 1]!.term });
      expect(log.firstIndex).toBe(remaining.length === 0 ? 0 : base + 1);
      expect(log.lastIndex).toBe(model.length);
      expect(log.lastTerm).toBe(model.at(-1)?.term ?? 0);
      expect([...log.between(base + 1, log.lastIndex)]).toEqual(remaining);
      for (const one of remaining) expect(log.termAt(one.index)).toBe(one.term);
      const placed = model.filter(({ type }) => type === 'configuration');
      for (let index = base; index <= log.lastIndex; index++) {
        const expected = placed.findLast((one) => one.index <= index)?.index ?? 0;
        expect(log.configurationAt(index).index).toBe(expected);
      }
      const copy = new RaftLog(remaining, log.base, log.configurationAt(base));
      expect(copy.configuration).toEqual(log.configuration);
      expect(copy.lastTerm).toBe(log.lastTerm);
    },
  );

  test.prop([changes, fc.nat({ max: 30 }), fc.nat({ max: 30 }), fc.integer({ min: 1, max: 400 })])(
    '`baseKeeping` keeps as many entries as the limits allow',
    (steps, at, maxEntries, maxBytes) => {
      const { log, model } = build(steps);
      const index = at % (model.length + 1);
      const base = log.baseKeeping(maxEntries, maxBytes, index);
      const size = (from: number) =>
        model.slice(from, index).reduce((sum, one) => sum + entrySize(one), 0);
      expect(base).toBeLessThanOrEqual(index);
      expect(index - base).toBeLessThanOrEqual(maxEntries);
      expect(size(base)).toBeLessThanOrEqual(maxBytes);
      if (base > 0 && index - base < maxEntries) {
        expect(size(base - 1)).toBeGreaterThan(maxBytes);
      }
    },
  );

  describe('a compacted log', () => {
    function compacted(): RaftLog {
      const log = new RaftLog([]);
      log.append(Array.from({ length: 9 }, (_, i) => entry(i + 1, i < 5 ? 1 : 2, 'command', 1)));
      log.compact(6);
      return log;
    }

    test('a compacted log returns nothing for ranges that start at or before its base (openraft#1795)', () => {
      const log = compacted();
      expect(log.entryAt(6)).toBeUndefined();
      expect(log.termAt(6)).toBe(2);
      expect(log.termAt(5)).toBeUndefined();
      expect(log.between(6, 8)).toHaveLength(0);
      expect(log.batch(6, 1000, 10)).toHaveLength(0);
      expect([...log.batch(7, 1000, 10)].map(({ index }) => index)).toEqual([7, 8, 9]);
    });

    test('`lastIndexOfTermAtMost` assumes that all compacted entries may match', () => {
      const log = compacted();
      expect(log.lastIndexOfTermAtMost(1, 9)).toBe(5);
      expect(log.lastIndexOfTermAtMost(2, 9)).toBe(9);
      expect(log.lastIndexOfTermAtMost(1, 3)).toBe(3);
    });

    test('compacting up to an earlier or a missing entry changes nothing', () => {
      const log = compacted();
      log.compact(4);
      log.compact(99);
      expect(log.base).toEqual({ index: 6, term: 2 });
      expect(log.lastIndex).toBe(9);
    });
  });

  test('after a snapshot has replaced the log, only its configuration is left', () => {
    const log = new RaftLog([]);
    log.append([entry(1, 1, 'configuration', 0), entry(2, 1, 'configuration', 0)]);
    const configuration = { index: 1, members: [], outgoing: null };
    log.beginAnew({ index: 5, term: 3, configuration });
    expect(log).toMatchObject({ firstIndex: 0, lastIndex: 5, lastTerm: 3, configuration });
    expect(log.previousConfiguration).toMatchObject({ index: 0 });
    log.append([entry(6, 3, 'configuration', 0)]);
    log.truncate(6);
    expect(log.configuration).toBe(configuration);
  });

  test('the term is 0 before the first entry and undefined after the last', () => {
    const log = new RaftLog([]);
    expect(log.termAt(0)).toBe(0);
    expect(log.termAt(1)).toBeUndefined();
  });
});

describe('a log with configurations at the entries 1 and 2', () => {
  const entries = [1, 2].map((index) => entry(index, 1, 'configuration', 0));

  test('uses the configuration of its snapshot, not those of trailing entries', () => {
    const ofSnapshot = { index: 2, members: [], outgoing: null };
    expect(new RaftLog(entries, undefined, ofSnapshot).configuration).toBe(ofSnapshot);
  });

  test('forgets a replaced configuration when its successor is compacted', () => {
    const log = new RaftLog(entries);
    log.compact(2);
    expect([log.previousConfiguration.index, log.configuration.index]).toEqual([0, 2]);
  });

  test('keeps an entry whose size is exactly the limit', () => {
    expect(new RaftLog(entries).baseKeeping(9, entrySize(entries[1]!), 2)).toBe(1);
  });
});

test('entries of one term that are evicted together are kept or dropped as one span', () => {
  const log = new RaftLog([1, 2, 3].map((index) => entry(index, 1, 'command', 0)));
  log.evict(3);
  expect(log.evicted.baseKeeping(64, 3)).toBe(3);
});

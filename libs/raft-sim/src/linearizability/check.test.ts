import { fc, runs, test as property } from '@quorate/test-kit/properties';
import { describe, expect, test } from 'vitest';
import { checkHistory } from './check.js';
import { type Action, after, describeOperation, type Operation, type Value } from './operation.js';

/** A call with its begin and its end. `ended` is null if its outcome is unknown. */
function call(begun: number, ended: number | null, action: Action, seen?: Value): Operation {
  return { key: 1, begun, ended, action, seen: ended === null ? undefined : seen };
}

const get: Action = { type: 'get' };
const remove: Action = { type: 'remove' };
const set = (value: number): Action => ({ type: 'set', value });
const swap = (expected: Value, value: number): Action => ({
  type: 'compare-and-set',
  expected,
  value,
});

function verdict(...operations: Operation[]): string {
  return checkHistory(operations).verdict;
}

describe('accepts as linearizable:', () => {
  test('an empty history', () => {
    expect(verdict()).toBe('linearizable');
  });

  test('successive calls that each see the one before', () => {
    expect(
      verdict(
        call(1, 2, set(7), null),
        call(3, 4, get, 7),
        call(5, 6, swap(7, 8), 7),
        call(7, 8, swap(7, 9), 8),
        call(9, 10, remove, 8),
        call(11, 12, get, null),
      ),
    ).toBe('linearizable');
  });

  test('a read during a write that sees it, and one that does not', () => {
    expect(verdict(call(1, 10, set(7)), call(2, 3, get, null), call(4, 5, get, 7))).toBe(
      'linearizable',
    );
  });

  test('a write with an unknown outcome that took effect much later', () => {
    expect(verdict(call(1, null, set(7)), call(2, 3, get, null), call(9, 10, get, 7))).toBe(
      'linearizable',
    );
  });

  test('a write with an unknown outcome that never took effect', () => {
    expect(verdict(call(1, null, set(7)), call(2, 3, get, null), call(9, 10, get, null))).toBe(
      'linearizable',
    );
  });

  test('histories of different keys that do not match each other', () => {
    const other = { ...call(1, 2, set(7), null), key: 2 };
    expect(verdict(other, call(3, 4, get, null))).toBe('linearizable');
  });
});

describe('reports as a violation:', () => {
  test('a stale read', () => {
    expect(verdict(call(1, 2, set(7), null), call(3, 4, get, null))).toBe('violated');
  });

  test('a lost update', () => {
    expect(verdict(call(1, 4, swap(null, 7), null), call(2, 5, swap(null, 8), null))).toBe(
      'violated',
    );
  });

  test('writes that two readers saw in different orders', () => {
    expect(
      verdict(
        call(1, 20, set(7)),
        call(2, 21, set(8)),
        call(3, 4, get, 7),
        call(5, 6, get, 8),
        call(7, 8, get, 7),
      ),
    ).toBe('violated');
  });

  test('a write that took effect before it began', () => {
    expect(verdict(call(1, 2, get, 7), call(3, 4, set(7), null))).toBe('violated');
  });

  test('a write with an unknown outcome that was seen, and then not seen', () => {
    expect(verdict(call(1, null, set(7)), call(2, 3, get, 7), call(4, 5, get, null))).toBe(
      'violated',
    );
  });

  test('a write with an unknown outcome that took effect twice', () => {
    expect(
      verdict(call(1, null, set(7)), call(2, 3, get, 7), call(4, 5, remove, 7), call(6, 7, get, 7)),
    ).toBe('violated');
  });

  test('a value that was never written', () => {
    expect(verdict(call(1, 2, get, 7))).toBe('violated');
  });
});

test('a violation is reported with the history up to the first impossible answer', () => {
  const judgement = checkHistory([
    call(1, 2, set(7), null),
    call(3, 4, get, 7),
    call(5, 9, set(8), 7),
    call(6, 7, get, null),
    call(10, 11, get, 8),
  ]);
  expect(judgement).toMatchObject({ verdict: 'violated', key: 1 });
  const witness = judgement.verdict === 'violated' ? judgement.witness : [];
  expect(witness.map(describeOperation)).toEqual([
    '[1 to 2] key 1: set 7, saw nothing',
    '[3 to 4] key 1: get, saw 7',
    '[5 to ?] key 1: set 8',
    '[6 to 7] key 1: get, saw nothing',
  ]);
});

test('a history with too many possible orders is reported as undetermined', () => {
  const writes = Array.from({ length: 12 }, (_, i) => call(i, 100 + i, set(i)));
  const history = [...writes, call(200, 201, get, 99)];
  expect(checkHistory(history, 1000)).toEqual({ verdict: 'undetermined', key: 1 });
  expect(checkHistory(history).verdict).toBe('violated');
});

/** Tries every possible order. */
function isLinearizable(operations: readonly Operation[], state: Value = null): boolean {
  if (operations.every(({ ended }) => ended === null)) return true;
  const firstEnd = Math.min(...operations.map(({ ended }) => ended ?? Infinity));
  return operations.some((operation) => {
    if (operation.begun > firstEnd) return false;
    const next = after(state, operation);
    const others = operations.filter((other) => other !== operation);
    return next !== undefined && isLinearizable(others, next);
  });
}

const value = fc.constantFrom(1, 2, 3);
const valueOrNot = fc.constantFrom(null, 1, 2, 3);
const action = fc.oneof<fc.Arbitrary<Action>[]>(
  fc.constant(get),
  fc.constant(remove),
  fc.record({ type: fc.constant('set' as const), value }),
  fc.record({ type: fc.constant('compare-and-set' as const), expected: valueOrNot, value }),
);
const timed = fc.record({
  action,
  begun: fc.nat(20),
  lasts: fc.option(fc.integer({ min: 1, max: 8 }), { freq: 4 }),
  seen: fc.option(valueOrNot, { nil: undefined, freq: 6 }),
});

property.prop([fc.array(timed, { maxLength: 6 })], { numRuns: runs(3000) })(
  'the result for small histories is the same as with a search of all orders',
  (calls) => {
    const history = calls.map(({ action, begun, lasts, seen }, i) =>
      // Use each time only once.
      call(begun * 100 + i, lasts === null ? null : (begun + lasts) * 100 + 50 + i, action, seen),
    );
    expect(checkHistory(history).verdict).toBe(
      isLinearizable(history) ? 'linearizable' : 'violated',
    );
  },
);

import { fc, test } from '@quorate/test-kit/properties';
import { describe, expect } from 'vitest';
import { Freshness } from './freshness.js';

describe('Freshness', () => {
  test('the age of a state is unknown before the first report', () => {
    expect(new Freshness().asOf(99)).toBe(-Infinity);
  });

  test('a state is current as of the latest report whose commit index is applied', () => {
    const freshness = new Freshness();
    freshness.note(5, 100);
    expect(freshness.asOf(4)).toBe(-Infinity);
    expect(freshness.asOf(5)).toBe(100);
    freshness.note(5, 200);
    expect(freshness.asOf(5)).toBe(200);
  });

  test('a late report of an earlier time changes nothing', () => {
    const freshness = new Freshness();
    freshness.note(5, 200);
    freshness.asOf(5);
    freshness.note(4, 100);
    expect(freshness.asOf(5)).toBe(200);
  });

  test('the age of a state is known even if the state machine is always slightly behind', () => {
    const freshness = new Freshness();
    for (let now = 0; now < 1000; now += 100) {
      freshness.note(now, now);
      expect(now - freshness.asOf(now - 150)).toBeLessThanOrEqual(now < 200 ? Infinity : 300);
    }
  });

  const reports = fc.array(
    fc.record({
      rise: fc.nat({ max: 5 }),
      pass: fc.integer({ min: 1, max: 9 }),
      lag: fc.nat({ max: 12 }),
    }),
    { maxLength: 40 },
  );

  test.prop([reports])(
    'a state is never considered newer than the last report that has been applied',
    (all) => {
      const freshness = new Freshness();
      const noted: { commit: number; asOf: number }[] = [];
      let [commit, asOf, applied] = [0, 0, 0];
      for (const { rise, pass, lag } of all) {
        commit += rise;
        asOf += pass;
        noted.push({ commit, asOf });
        freshness.note(commit, asOf);
        applied = Math.max(applied, commit - lag);
        const reached = noted.findLast((one) => one.commit <= applied)?.asOf ?? -Infinity;
        expect(freshness.asOf(applied)).toBeLessThanOrEqual(reached);
      }
      expect(freshness.asOf(commit)).toBe(noted.at(-1)?.asOf ?? -Infinity);
    },
  );
});

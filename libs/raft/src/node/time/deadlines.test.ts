import fc from 'fast-check';
import { expect, it } from 'vitest';
import { Deadlines } from './deadlines.js';

const step = fc.record({
  type: fc.constantFrom('set', 'set', 'set', 'delete', 'time', 'restore'),
  name: fc.nat(20).map(String),
  ms: fc.nat(12),
});

it('ends the same deadlines in the same order as a sorted list, also after a restore', () => {
  const property = fc.property(fc.array(step, { minLength: 60 }), (steps) => {
    const deadlines = new Deadlines();
    const model = new Map<string, { name: string; ms: number; at: number }>();
    let now = 0;
    for (const { type, name, ms } of steps) {
      if (type === 'set') {
        deadlines.set(name, ms);
        model.set(name, { name, ms, at: Infinity });
      } else if (type === 'delete') expect(deadlines.delete(name)).toBe(model.delete(name));
      else if (type === 'restore') deadlines.replaceBy(now, deadlines.all());
      else {
        now += ms;
        for (const one of model.values()) one.at = Math.min(one.at, now + one.ms);
        const passed = [...model.values()].filter(({ at }) => at < now);
        passed.sort((a, b) => a.at - b.at || (a.name < b.name ? -1 : 1));
        const ended: string[] = [];
        deadlines.advance(now, (names) => ended.push(...names));
        expect(ended).toEqual(passed.map((one) => one.name));
        for (const one of ended) model.delete(one);
      }
    }
  });
  fc.assert(property, { seed: 1, numRuns: 50 });
});

it('keeps passed deadlines for the next entry if the state machine stops reading', () => {
  const deadlines = new Deadlines();
  for (const name of ['a', 'b']) deadlines.set(name, 100);
  const ended: unknown[] = [];
  const advance = (now: number) => deadlines.advance(now, ([first]) => ended.push(first));
  advance(1000);
  expect(deadlines.leftMs('b')).toBe(100);
  advance(1101);
  expect([ended, deadlines.leftMs('b'), deadlines.nextInMs]).toEqual([['a'], 0, 0]);
  advance(1101);
  expect([ended, deadlines.nextInMs]).toEqual([['a', 'b'], Infinity]);
});

it.each([-1, NaN])('refuses a deadline after %d ms', (ms) => {
  expect(() => new Deadlines().set('a', ms)).toThrow('afterMs');
});

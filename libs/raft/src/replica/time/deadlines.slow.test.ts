import { runs } from '@quorate/test-kit/properties';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import type { Deadline } from './deadline-records.js';
import { Deadlines } from './deadlines.js';

/** Long names fill chunks, so that records are moved. The others have another order in UTF-8, or none. */
const starts = [
  '',
  '1',
  '\n',
  '\x7f',
  'é',
  '\u500a',
  '\ud800',
  '😀',
  '\uffff',
  'x'.repeat(3000),
  'y'.repeat(9000),
];

const step = fc.record({
  type: fc.constantFrom('set', 'set', 'set', 'set', 'set', 'delete', 'time', 'restore', 'switch'),
  name: fc.nat(60).map((n) => `${starts[n % starts.length]}${n}`),
  ms: fc.nat(12),
});

function restore(deadlines: Deadlines, now: number, saved: readonly Deadline[]): void {
  const restoration = deadlines.restore();
  for (const deadline of saved) restoration.add(deadline);
  restoration.finish(now);
}

it('ends the same deadlines in the same order as a sorted list, also with urgent ones and after a restore', async () => {
  const isUrgent = (name: string) => name.endsWith('3');
  const property = fc.property(fc.array(step, { minLength: 200 }), (steps) => {
    let isOn = false;
    const deadlines = new Deadlines({ isUrgent, isOn: () => isOn });
    const model = new Map<string, { name: string; ms: number; at: number }>();
    const rank = ({ name }: { name: string }) => (isOn && isUrgent(name) ? 0 : 1);
    let now = 0;
    for (const { type, name, ms } of steps) {
      if (type === 'set') {
        deadlines.set(name, 5 * ms);
        model.set(name, { name, ms: 5 * ms, at: Infinity });
      } else if (type === 'delete') expect(deadlines.delete(name)).toBe(model.delete(name));
      else if (type === 'restore') restore(deadlines, now, [...deadlines.all()].reverse());
      else if (type === 'switch') isOn = !isOn;
      else {
        now += ms;
        for (const one of model.values()) one.at = Math.min(one.at, now + one.ms);
        const passed = [...model.values()].filter(({ at }) => at < now);
        passed.sort((a, b) => rank(a) - rank(b) || a.at - b.at || (a.name < b.name ? -1 : 1));
        const ended: string[] = [];
        deadlines.advance(now, (names) => ended.push(...names));
        expect(ended).toEqual(passed.map((one) => one.name));
        for (const one of ended) model.delete(one);
      }
    }
    expect(deadlines.size).toBe(model.size);
    expect(deadlines.nameLength).toBe([...model.keys()].join('').length);
  });
  await fc.assert(property, { numRuns: runs(30) });
});

it('a snapshot in progress keeps the deadlines as they were', () => {
  const deadlines = new Deadlines();
  deadlines.set('started', 100);
  deadlines.advance(0, () => undefined);
  deadlines.set('new', 100);
  const saved = deadlines.all();
  for (let i = 0; i < 3000; i++) deadlines.set('started', 500);
  deadlines.advance(50, () => undefined);
  expect([...saved]).toEqual([
    { name: 'started', afterMs: 100, at: 101 },
    { name: 'new', afterMs: 100, at: Infinity },
  ]);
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

it.each([0, 100_000])('keeps and ends a deadline whose name has %d characters', (length) => {
  const deadlines = new Deadlines();
  const names = ['x'.repeat(length), 'y', 'z'.repeat(length + 1)];
  for (const name of [...names, ...names]) deadlines.set(name, 0);
  const ended: string[] = [];
  for (const now of [0, 1]) deadlines.advance(now, (passed) => ended.push(...passed));
  expect(ended).toEqual(names);
});

it.each([-1, NaN])('refuses a deadline after %d ms', (ms) => {
  expect(() => new Deadlines().set('a', ms)).toThrow('afterMs');
});

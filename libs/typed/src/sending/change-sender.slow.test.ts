import { expect, test } from 'vitest';
import { Replicated } from '../replicated.js';
import { Cluster } from '../test/cluster.js';
import { turnMs, Turns } from './change-sender.js';

function setUp() {
  const world = { now: 0, dead: new Set<string>() };
  const turns = new Turns({ now: () => world.now }, (id) => !world.dead.has(id));
  const change = (from: string, isAccepted: boolean, needMs = 0) =>
    turns.applied({ from, type: 'change', version: 0, needMs }, isAccepted);
  const holderAt = (now: number) => ((world.now = now), turns.holder());
  return { world, turns, change, holderAt };
}

test('a replica that writes alone needs no turn', () => {
  const { turns, change } = setUp();
  change('a', true);
  expect(turns.holder()).toBeNull();
});

test('refused replicas get the next turns, and then take turns until they pass', () => {
  const { turns, change } = setUp();
  change('b', false);
  change('c', false);
  turns.applied({ from: 'a', type: 'ask' }, true);
  const order = Array.from({ length: 4 }, () => {
    const holder = turns.holder()!;
    change(holder, true);
    return holder;
  });
  expect(order).toEqual(['b', 'c', 'a', 'b']);
  for (const from of ['c', 'a']) turns.applied({ from, type: 'pass' }, true);
  change('b', true);
  expect(turns.holder()).toBeNull();
});

test('a silent replica loses its turn within half a second', () => {
  const { change, holderAt } = setUp();
  change('b', false);
  change('c', false);
  expect([turnMs - 1, 450, 2 * turnMs].map(holderAt)).toEqual(['b', 'c', null]);
});

test('a slow replica gets a longer turn, which ends when it dies', () => {
  const { world, change, holderAt } = setUp();
  change('b', false, 3000);
  change('c', false);
  expect(holderAt(2000)).toBe('b');
  world.dead.add('b');
  expect([2001, 2001 + turnMs].map(holderAt)).toEqual(['c', null]);
});

test('a slow replica keeps its turn if its connection closes because it has been silent for long', () => {
  const { world, change, holderAt } = setUp();
  change('b', false, 10_000);
  expect(holderAt(4000)).toBe('b');
  world.dead.add('b');
  expect([15_000, 20_000].map(holderAt)).toEqual(['b', null]);
});

test('a slow replica keeps its turn while the others connect to it again after its first run', () => {
  const { world, change, holderAt } = setUp();
  world.dead.add('b');
  change('b', false, 6000);
  expect(holderAt(1000)).toBe('b');
});

const Counter = Replicated({ n: 0 }, { next: (state) => ++state.n });

test('replicas that call without a pause get about the same share, and each result once', async () => {
  const all = await new Cluster('a', 'b', 'c').startAll(Counter);
  const results = await Promise.all(
    all.map(async ({ state }) => {
      const own = [0];
      while (own.at(-1)! < 300) own.push(await state.next());
      return own.slice(1);
    }),
  );
  const sorted = results.flat().sort((a, b) => a - b);
  expect(sorted).toEqual(sorted.map((_, at) => at + 1));
  expect(Math.min(...results.map(({ length }) => length))).toBeGreaterThan(60);
});

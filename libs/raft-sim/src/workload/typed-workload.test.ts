import { Replicated } from '@quorate/raft';
import { expect, test } from 'vitest';
import { rules } from '../oracles/rules.js';
import { simulate } from '../simulate.js';
import { workloadOf } from './typed-workload.js';

const initial = { left: 0, orders: new Map<number, number>() };
type Take = (state: typeof initial, n: number) => unknown;

function run(take: Take) {
  class Stock extends Replicated(initial, { add: (state, n: number) => (state.left += n), take }) {}
  const workload = workloadOf(Stock, {
    command: (random) => (random.chance(0.3) ? ['add', 2] : ['take', random.integer([1, 5])]),
    invariant: ({ left }) => left >= 0,
  });
  return simulate({ seed: 3, durationMs: 8000, workload });
}

test('correct typed state passes, also with an action that throws after a change', async () => {
  const report = await run((state, n) => {
    state.orders.set(n, (state.left -= n));
    if (state.left < 0) throw new Error('sold out');
  });
  expect(report).toMatchObject({ verdict: 'passed', violation: null });
});

test.each<[string, Take, unknown]>([
  ['the time', ({ orders }, n) => void orders.set(n, Date.now()), rules.sameState],
  ['a random id', ({ orders }, n) => void orders.set(Math.random(), n), rules.sameState],
  ['a missing check', (state, n) => (state.left -= n), rules.invariant],
])('%s in an action is found, and the seed repeats the run', async (_, take, rule) => {
  const report = await run(take);
  expect(report.violation?.rule).toEqual(rule);
  expect(await run(take)).toEqual(report);
});

test('a counter outside of the state is found', async () => {
  let lastId = 0;
  const report = await run(({ orders }, n) => void orders.set(++lastId, n));
  expect(report.violation?.rule).toEqual(rules.sameState);
});

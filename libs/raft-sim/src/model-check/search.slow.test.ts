import { describe, expect, test } from 'vitest';
import { corePlanted } from '../planted/all.js';
import { type Bound, longBounds, modelOf, quickBounds } from './bounds.js';
import { allReductions, type Reductions, search } from './search.js';
import { nameOf, replay, traceOf } from './trace.js';

const none: Reductions = { covering: false, responses: false, symmetry: false };
const small: Bound = {
  name: 'small',
  terms: 1,
  allows: { timeouts: 2, crashes: 1 },
  reaches: [],
  maxStates: 1_000_000,
};
const plantedOf = (name: string) => corePlanted.find((bug) => bug.name === name)!.product;

/** The states of the nodes that a search visits, without the nodes' names. */
function visit(reductions: Reductions) {
  const seen = new Set<string>();
  const model = modelOf({ ...small, allows: { timeouts: 1, crashes: 1, heartbeats: 1 } });
  const { end, states } = search(model, reductions, ({ nodes, past }) => {
    const each = nodes.map((node) =>
      JSON.stringify([node.role, node.term, node.commitIndex, node.log]),
    );
    seen.add(
      JSON.stringify([each.sort(), past.history.committed, Object.entries(past.spent).sort()]),
    );
  });
  return { end, states, seen };
}

test('each reduction visits fewer states than an unreduced search, and misses no state of the nodes', () => {
  const unreduced = visit(none);
  expect(unreduced.end).toBe('complete');
  const singles = Object.keys(none).map((name) => ({ ...none, [name]: true }));
  for (const reductions of [...singles, allReductions]) {
    const { states, seen } = visit(reductions);
    expect(states).toBeLessThan(unreduced.states);
    expect(seen).toEqual(unreduced.seen);
  }
});

test('the reductions do not lengthen the trace of a violation', () => {
  const [unreduced, reduced] = [none, allReductions].map((reductions) => {
    const model = modelOf(small, plantedOf('forgets-its-vote'));
    const result = search(model, reductions);
    return result.end === 'violation' ? traceOf(model, result.path).steps.length : result.end;
  });
  expect([unreduced, reduced]).toEqual([7, 7]);
});

test('a search that reaches its limit of states is not complete', () => {
  expect(search(modelOf({ ...small, maxStates: 10 }))).toMatchObject({ end: 'limit', states: 10 });
});

test('a complete search names the goals that it has not reached', () => {
  const result = search(
    modelOf({ ...small, reaches: ['a commit in the last term', 'a served read'] }),
  );
  expect(result).toMatchObject({ end: 'complete', unreached: ['a served read'] });
});

/** Too large for a complete search. */
const secondRemoval: Bound = {
  ...quickBounds.find(({ name }) => name === 'pending-removal')!,
  name: 'second-removal',
  changes: [[{ type: 'remove', id: 'n1' }]],
};

describe('the model checker finds the planted bug, and the correct core passes its trace', () => {
  test.each([
    ['forgets-its-vote', 'crashes', 'electionSafety'],
    ['votes-for-any-log', 'elections', 'leaderCompleteness'],
    ['counts-older-terms', 'figure-8', 'leaderCompleteness'],
    ['changes-before-its-own-entry', 'second-removal', 'leaderCompleteness'],
    ['reads-before-its-own-entry', 'read', 'linearizable'],
    ['answers-before-the-sync', 'slow-disks', 'majorityCommit'],
    ['asks-only-the-new-half', 'joint-two-voters', 'majorityCommit'],
    ['joins-the-round-under-way', 'two-reads', 'linearizable'],
    ['confirms-later-rounds', 'overlapping-reads', 'linearizable'],
    ['keeps-a-truncated-configuration', 'pending-removal', 'lastConfiguration'],
    ['confirms-old-heartbeats', 'restarted-leader', 'linearizable'],
  ])('%s in the bound %s', (bug, name, rule) => {
    const bound = [...quickBounds, ...longBounds, secondRemoval].find((one) => one.name === name)!;
    const model = modelOf(bound, plantedOf(bug), true);
    const result = search(model);
    const trace = traceOf(model, result.end === 'violation' ? result.path : []);
    expect(trace.violation?.rule).toBe(rule);
    expect(replay(modelOf(bound), trace.steps.map(nameOf)).violation).toBeNull();
  });
});

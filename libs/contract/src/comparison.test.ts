import { expect, test } from 'vitest';
import { type ComparedMember, compareReplicas, comparisonSummary } from './comparison.js';
import type { StateHash } from './state-hash.js';

type Miss = StateHash['miss'];

/** A member that is at index 10, and gives these misses before its hash. */
function member(id: string, hash: string, misses: Miss[] = []): ComparedMember {
  return {
    id,
    appliedIndex: () => Promise.resolve(10),
    hashAt() {
      const miss = misses.shift() ?? null;
      return Promise.resolve({ id, incarnation: id, hash: miss === null ? hash : null, miss });
    },
  };
}

const always = (miss: Miss) => Array.from({ length: 100 }, () => miss);
const failing = (id: string, error: Error) => ({
  ...member(id, ''),
  hashAt: () => Promise.reject(error),
});
const compare = (...members: ComparedMember[]) => compareReplicas(members, () => Promise.resolve());

test('a difference names the members of each state, the largest group first', async () => {
  const result = await compare(member('n1', 'a'), member('n2', 'b'), member('n3', 'b'));
  expect(result.verdict).toBe('different');
  expect(comparisonSummary(result)).toBe(
    'The replicas differ at index 10: one state on n2, n3; another on n1.',
  );
});

test.each<Miss>(['passed', 'behind', 'busy'])('the miss %s is retried', async (miss) => {
  const result = await compare(member('n1', 'a'), member('n2', 'a', [miss, miss]));
  expect(result.verdict).toBe('equal');
});

test('the index is ahead of all members under load, and falls back when the load ends', async () => {
  const applied = [100, 150, 160, 160];
  const asked: number[] = [];
  const busy = member('n1', 'a', ['behind']);
  const result = await compare(member('n2', 'a'), {
    id: 'n1',
    appliedIndex: () => Promise.resolve(applied.shift()!),
    hashAt: (index) => (asked.push(index), busy.hashAt(index)),
  });
  expect(asked).toEqual([200, 160]);
  expect(result).toMatchObject({ verdict: 'equal', index: 160 });
});

test('the attempt that has compared the most members counts', async () => {
  const result = await compare(
    member('n1', 'a'),
    member('n2', 'b', [null, ...always('busy')]),
    member('n3', 'a', always('behind')),
  );
  expect(result).toMatchObject({
    verdict: 'different',
    members: [
      { hash: 'a' },
      { hash: 'b' },
      { error: expect.stringContaining('caught up') as string },
    ],
  });
});

test.each([
  [Object.assign(new Error('No route.'), { code: 'not-found' }), 'Upgrade it'],
  [new Error('No response.'), 'No response.'],
])('a member that fails with %s is left out, with the reason', async (error, reason) => {
  const result = await compare(member('n1', 'a'), member('n2', 'a'), failing('n3', error));
  expect(comparisonSummary(result)).toBe('The state at index 10 is equal on n1, n2.');
  expect(result.members[2]).toEqual({ id: 'n3', error: expect.stringContaining(reason) as string });
});

test('a node that responds for two members is not compared with itself', async () => {
  const result = await compare(member('n1', 'a'), { ...member('n1', 'a'), id: 'n2' });
  expect(result.verdict).toBe('inconclusive');
});

test('the only member of a cluster is equal to itself', async () => {
  expect((await compare(member('n1', 'a'))).verdict).toBe('equal');
});

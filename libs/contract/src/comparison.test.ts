import { expect, test, vi } from 'vitest';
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
const noPause = () => Promise.resolve();
const compare = (...members: ComparedMember[]) => compareReplicas(members, noPause);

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

test('a member that fails makes the result inconclusive, which still says who agrees', async () => {
  const down = failing('n3', new Error('No response.'));
  const result = await compare(member('n1', 'a'), member('n2', 'a'), down);
  expect(result.verdict).toBe('inconclusive');
  expect(comparisonSummary(result)).toBe(
    'Not all members could be compared. At index 10, n1, n2 agree.',
  );
  expect(result.members[2]).toEqual({ id: 'n3', error: 'No response.' });
});

test.each<Miss>(['behind', 'busy'])(
  'a member that is %s is awaited for as long as the caller allows',
  async (miss) => {
    const verdictAfter = async (most: number) => {
      const members = [member('n1', 'a'), member('n2', 'a'), member('n3', 'b', always(miss))];
      return (await compareReplicas(members, noPause, (attempts) => attempts < most)).verdict;
    };
    expect(await verdictAfter(100)).toBe('inconclusive');
    expect(await verdictAfter(101)).toBe('different');
  },
);

test('a long replay does not make the other members hash their states again and again', async () => {
  const ready = member('n1', 'a');
  const hashAt = vi.spyOn(ready, 'hashAt');
  let pauses = 0;
  const replaying: ComparedMember = {
    id: 'n2',
    appliedIndex: () => Promise.resolve(pauses < 50 ? 5 : 10),
    hashAt: (index) => member('n2', 'a', pauses < 50 ? ['behind'] : []).hashAt(index),
  };
  const pause = () => {
    pauses++;
    return noPause();
  };
  const result = await compareReplicas([ready, replaying], pause, () => true);
  expect(result.verdict).toBe('equal');
  expect(hashAt).toHaveBeenCalledTimes(7);
});

test('a node that has no members yet is not called equal', async () => {
  expect((await compare()).verdict).toBe('inconclusive');
});

test('a node that responds for two members is not compared with itself', async () => {
  const result = await compare(member('n1', 'a'), { ...member('n1', 'a'), id: 'n2' });
  expect(result.verdict).toBe('inconclusive');
});

test('the only member of a cluster is equal to itself', async () => {
  expect((await compare(member('n1', 'a'))).verdict).toBe('equal');
});

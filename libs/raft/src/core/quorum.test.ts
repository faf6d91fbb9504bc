import { fc, test } from '@quorate/test-kit/properties';
import { describe, expect } from 'vitest';
import { type Configuration, type Member, voters } from './configuration.js';
import {
  isQuorum,
  majority,
  reachedByMajority,
  reachedByQuorum,
  voteOutcome,
  votesMissing,
} from './quorum.js';

const values = fc.array(fc.integer({ min: 0, max: 20 }), { minLength: 1, maxLength: 9 });

describe('majority', () => {
  test.each([
    [1, 1],
    [2, 2],
    [3, 2],
    [4, 3],
    [5, 3],
    [6, 4],
    [7, 4],
  ])('the majority of %i voters is %i', (voters, needed) => {
    expect(majority(voters)).toBe(needed);
  });

  test.prop([fc.integer({ min: 1, max: 1000 })])(
    'two majorities always have a common voter, and two smaller groups may not',
    (voters) => {
      expect(2 * majority(voters)).toBeGreaterThan(voters);
      expect(2 * (majority(voters) - 1)).toBeLessThanOrEqual(voters);
    },
  );

  test.prop([fc.integer({ min: 1, max: 1000 })])(
    'a majority before and one after adding a voter have a common voter (thesis §4.1)',
    (voters) => {
      expect(majority(voters) + majority(voters + 1)).toBeGreaterThan(voters + 1);
    },
  );
});

describe('reachedByMajority', () => {
  test.prop([values])(
    '`reachedByMajority` returns the highest value that a majority of the values reaches',
    (reached) => {
      const isReached = (value: number) =>
        reached.filter((one) => one >= value).length >= majority(reached.length);
      const highest = Math.max(...reached.filter(isReached));
      expect(reachedByMajority(reached)).toBe(highest);
    },
  );

  test.prop([values, fc.nat({ max: 8 }), fc.nat({ max: 20 })])(
    '`reachedByMajority` never decreases when one value increases',
    (reached, which, by) => {
      const later = reached.map((one, i) => (i === which % reached.length ? one + by : one));
      expect(reachedByMajority(later)).toBeGreaterThanOrEqual(reachedByMajority(reached));
    },
  );

  test.prop([values])(
    '`reachedByMajority` does not depend on the order of the values and does not change them',
    (reached) => {
      const before = [...reached];
      expect(reachedByMajority([...reached].reverse())).toBe(reachedByMajority(reached));
      expect(reached).toEqual(before);
    },
  );

  test('`reachedByMajority` of no values is -Infinity', () => {
    expect(reachedByMajority([])).toBe(-Infinity);
  });
});

const ids = ['S1', 'S2', 'S3', 'S4', 'S5'];

const memberList: fc.Arbitrary<readonly Member[]> = fc
  .subarray(ids, { minLength: 1 })
  .chain((some) =>
    fc.tuple(...some.map((id) => fc.record({ id: fc.constant(id), isVoter: fc.boolean() }))),
  )
  .map((all) => all.map(({ id, isVoter }) => memberNamed(id, isVoter ? 'voter' : 'learner')));

const withVoter = memberList.filter((members) => voters({ members }).length > 0);

const configuration: fc.Arbitrary<Configuration> = fc.record({
  members: withVoter,
  outgoing: fc.option(withVoter),
});

const reachedBy = fc.record(
  Object.fromEntries(ids.map((id) => [id, fc.integer({ min: 0, max: 9 })])),
);

function memberNamed(id: string, role: Member['role']): Member {
  return { id, address: '', incarnation: '', role, promote: false, attributes: {} };
}

/** The rule of the thesis (§4.3): a majority of the new voters, and during joint consensus also one of the old. */
function decides({ members, outgoing }: Configuration, group: ReadonlySet<string>): boolean {
  return [members, outgoing ?? members].every((all) => {
    const electorate = voters({ members: all });
    return 2 * electorate.filter(({ id }) => group.has(id)).length > electorate.length;
  });
}

function* groups(): Generator<ReadonlySet<string>> {
  for (let bits = 0; bits < 2 ** ids.length; bits++) {
    yield new Set(ids.filter((_, at) => (bits >> at) % 2 === 1));
  }
}

describe('quorums of simple and joint configurations (thesis §4.3)', () => {
  test.prop([configuration])(
    'a group is a quorum if it has a majority of the new and of the outgoing voters',
    (all) => {
      for (const group of groups()) {
        expect(isQuorum(all, ({ id }) => group.has(id))).toBe(decides(all, group));
      }
    },
  );

  test.prop([configuration, reachedBy])(
    '`reachedByQuorum` returns the highest value that all voters of any quorum have reached',
    (all, reached) => {
      const lowest = (group: ReadonlySet<string>) =>
        Math.min(...[...group].map((id) => reached[id] ?? 0));
      const deciding = [...groups()].filter((group) => decides(all, group));
      const highest = Math.max(...deciding.map(lowest));
      expect(reachedByQuorum(all, ({ id }) => reached[id] ?? 0)).toBe(highest);
    },
  );

  test.prop([configuration, fc.dictionary(fc.constantFrom(...ids), fc.boolean())])(
    'an election is won by the votes of a quorum, and lost when a quorum is no longer possible',
    (all, votes) => {
      const saying = (wanted: readonly unknown[]) =>
        new Set(ids.filter((id) => wanted.includes(votes[id])));
      const won = decides(all, saying([true]));
      const mayWin = decides(all, saying([true, undefined]));
      const outcome = voteOutcome(all, ({ id }) => votes[id]);
      expect(outcome).toBe(won ? 'won' : mayWin ? 'open' : 'lost');
    },
  );

  test.prop([configuration, fc.subarray(ids)])(
    '`votesMissing` returns the smallest number of votes that completes a quorum',
    (all, given) => {
      const sizes = [...groups()]
        .filter((group) => given.every((id) => group.has(id)) && decides(all, group))
        .map(({ size }) => size - given.length);
      const missing = votesMissing(all, ({ id }) => given.includes(id) || undefined);
      expect(missing).toBe(Math.min(...sizes));
    },
  );

  test('a configuration without voters has no quorum', () => {
    const none = { members: [], outgoing: null };
    expect(isQuorum(none, () => true)).toBe(false);
    expect(voteOutcome(none, () => true)).toBe('lost');
  });
});

import { expect, it } from 'vitest';
import { type Applied, AppliedList } from './applied.js';
import { droppedResult } from './command-failure.js';
import { TestReplica } from './test/replicas.js';

/** Applies a list of the words with these sequence numbers. */
function list(
  replica: TestReplica,
  session: number,
  words: readonly (readonly [sequence: number, word: string])[],
): Applied<string> | readonly Applied<unknown>[] {
  const commands = words.map(([sequence, word]) => ({ sequence, data: Buffer.from(word) }));
  const acknowledgedBelow = Math.min(...commands.map(({ sequence }) => sequence));
  const applied = replica.take({ type: 'list', session, acknowledgedBelow, commands });
  return typeof applied !== 'string' && applied.result instanceof AppliedList
    ? applied.result.outcomes
    : applied;
}

const [a, b, c] = [
  [1, 'a'],
  [2, 'b'],
  [3, 'c'],
] as const;

it('applies a command once, whether it is repeated alone, in another list, or after a snapshot', () => {
  const one = new TestReplica();
  const session = one.register();
  const first = one.command(session, ...a);
  const second = { index: 3, term: 1, result: 'b is 2' };
  expect(list(one, session, [a, b])).toEqual([first, second]);
  for (const replica of [one.copy(), one]) {
    expect(replica.command(session, ...b)).toEqual(second);
    expect(list(replica, session, [c, b])).toMatchObject([{ index: 5 }, second]);
    expect(replica.list.words).toEqual(['a', 'b', 'c']);
  }
});

it('refuses only the commands of a list whose numbers are used or have ended', () => {
  const one = new TestReplica();
  const session = one.register();
  list(one, session, [b]);
  expect(list(one, session, [a, [2, 'other'], c])).toMatchObject([
    'session-sequence',
    'session-sequence',
    { result: 'c is 2' },
  ]);
});

it('applies nothing of a list whose session has ended, and all of a list without one', () => {
  const one = new TestReplica();
  expect(list(one, 7, [a, b])).toBe('session-expired');
  list(one, 0, [
    [0, 'a'],
    [0, 'b'],
  ]);
  expect(one.list.words).toEqual(['a', 'b']);
});

it('drops the same large results of a list on a node that has loaded a snapshot', () => {
  const one = new TestReplica();
  const session = one.register();
  const large = [
    [2, 'large'],
    [1, 'large'],
  ] as const;
  list(one, session, large);
  for (const replica of [one.copy(), one]) {
    replica.keyed('k', 'large');
    expect(list(replica, session, large)).toMatchObject([
      { result: droppedResult },
      { result: 'large is 2' },
    ]);
  }
});

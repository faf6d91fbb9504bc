import { check, decisions } from '@quorate/raft-sim/lab';
import { describe, expect, test } from 'vitest';
import { onBoard } from '../../../test/lab-runs.js';
import { endingOf } from '../board/damage.js';
import { countTurns } from '../editor/syntax.js';
import { compile } from '../sandbox/compile.js';
import { rules } from './catalogue.js';
import { scenarios } from './scenarios.js';

test('the seven answers that the lab shows agree with figure 2 in a whole check', async () => {
  const answers = await Promise.all(
    rules.map(async ({ id, answer }) => [id, await compile(id, countTurns(answer))] as const),
  );
  expect(answers.map(([id]) => id)).toEqual(decisions);
  expect(check(Object.fromEntries(answers)).type).toBe('agrees');
});

describe.each(rules)('$id', ({ id, start }) => {
  test('the starting answer is unsafe', async () => {
    expect(check({ [id]: await compile(id, countTurns(start)) }).type).toBe('unsafe');
  });
});

test.each([
  ['grantVote', 'The acknowledged write “red” is lost', 'Leader Completeness', 'red'],
  ['hasWon', 'Term 2 has two leaders', 'Election Safety', undefined],
  ['seeTerm', 'Term 3 has two leaders', 'Election Safety', undefined],
  ['appendEntries', 'The acknowledged write “red” is lost', 'Leader Completeness', 'red'],
  ['leaderCommit', 'Two different entries are committed at index 3', 'State Machine Safety', 'x=3'],
  [
    'followerCommit',
    'Two different entries are committed at index 3',
    'State Machine Safety',
    undefined,
  ],
  ['persist', 'Term 2 has two leaders', 'Election Safety', undefined],
] as const)('the first counterexample of %s ends with: %s', async (id, title, property, lost) => {
  const { start } = rules.find((rule) => rule.id === id)!;
  const verdict = check({ [id]: await compile(id, start) }, { scenario: scenarios[id] });
  expect(verdict).toMatchObject({ type: 'unsafe', run: scenarios[id] });
  const { playback } = (await onBoard('run' in verdict && verdict.run)).board;
  if (typeof playback !== 'object') return expect.fail(`the run is ${playback}`);
  const { deleted } = playback.steps.at(-1)!;
  expect(endingOf(playback.damage!, deleted)).toMatchObject({ title, property });
  expect(deleted.find(({ index }) => index === 3)?.value).toBe(lost);
});

import { describe, expect, test } from 'vitest';
import { check } from '../checker/check.js';
import { decisions } from '../checker/decisions.js';
import { reasonOf } from '../checker/reasons.js';
import { edgeCaseMistakes } from '../checker/test/answers.js';
import { onBoard } from '../../../test/lab-runs.js';
import { endingOf } from '../board/damage.js';
import { countTurns } from '../editor/syntax.js';
import { compile } from '../sandbox/compile.js';
import { exercises, rules } from './catalogue.js';
import { scenariosOf } from './scenarios.js';

test('the eight answers that the lab shows agree with figure 2 in a whole check', async () => {
  const answers = await Promise.all(
    rules.map(async ({ id, answer }) => [id, await compile(id, countTurns(answer))] as const),
  );
  expect(answers.map(([id]) => id)).toEqual(decisions);
  const scenarios = rules.flatMap(scenariosOf);
  expect(check(Object.fromEntries(answers), { scenarios }).type).toBe('agrees');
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
  ['matchIndex', 'The acknowledged write “red” is lost', 'Leader Completeness', undefined],
  ['leaderCommit', 'Two different entries are committed at index 3', 'State Machine Safety', 'x=3'],
  [
    'followerCommit',
    'Two different entries are committed at index 3',
    'State Machine Safety',
    undefined,
  ],
  ['persist', 'Term 2 has two leaders', 'Election Safety', undefined],
] as const)('the first counterexample of %s ends with: %s', async (id, title, property, lost) => {
  const rule = rules.find((one) => one.id === id)!;
  const scenarios = scenariosOf(rule);
  const verdict = check({ [id]: await compile(id, rule.start) }, { scenarios });
  expect(verdict).toMatchObject({ type: 'unsafe', run: { moves: scenarios[0]!.moves } });
  const { playback } = (await onBoard('run' in verdict && verdict.run)).board;
  if (typeof playback !== 'object') return expect.fail(`the run is ${playback}`);
  const { deleted } = playback.steps.at(-1)!;
  expect(endingOf(playback.damage!, deleted)).toMatchObject({ title, property });
  expect(deleted.find(({ index }) => index === 3)?.value).toBe(lost);
});

test.each(['matchIndex', 'all'])(
  'in the exercise %s, counting a reply of an old term loses a write',
  async (id) => {
    const { answers } = edgeCaseMistakes.find(({ name }) => name.endsWith('reply of an old term'))!;
    const scenarios = scenariosOf(exercises.find((one) => one.id === id)!);
    const verdict = check(answers, { scenarios, runs: 1 });
    expect(verdict).toMatchObject({ type: 'unsafe', damage: { type: 'lost-write' } });
    const { playback } = (await onBoard('run' in verdict && verdict.run)).board;
    if (typeof playback !== 'object') return expect.fail(`the run is ${playback}`);
    const harmful = playback.steps
      .flatMap(({ calls }) => calls)
      .find(({ isHarmful }) => isHarmful)!;
    expect(reasonOf(harmful)).toMatch(/belongs to term 4, .* term 6, so matchIndex stays 0/);
  },
);

import { expect, test } from 'vitest';
import type { Decision } from '../checker/decisions.js';
import { compile } from './compile.js';
import { watchFields } from './unknown-fields.js';

const node = () => ({ votedFor: null, log: [{ index: 0, term: 0 }] });

async function called(decision: Decision, code: string) {
  const warnings: string[] = [];
  const decide = await compile(decision, `const ${decision} = ${code}`);
  const answer = watchFields(decision, decide, (text) => warnings.push(text))(node());
  return { answer, warnings };
}

test.each([
  ['hasWon', '({ server }) => server', 'hasWon reads the unknown field “server”.'],
  ['grantVote', '(n) => n.log.at(-1).Term', 'grantVote reads the unknown field “Term”.'],
  ['seeTerm', '(n) => ({ ...n, vote: null })', 'seeTerm returns the unknown field “vote”.'],
] as const)('%s as `%s` gets a warning that names the field', async (decision, code, warning) => {
  expect((await called(decision, code)).warnings).toEqual([warning]);
});

test.each([
  '(n) => structuredClone(n)',
  '(n) => JSON.parse(JSON.stringify(n))',
  '(n) => n.log[7] ?? (n.hasOwnProperty("log") && `${n}` && { ...n })',
])('the correct answer `%s` stays the same, and gets no warning', async (code) => {
  expect(await called('persist', code)).toEqual({ answer: node(), warnings: [] });
});

import { expect, test } from 'vitest';
import { countTurns } from '../editor/syntax.js';
import { compile, lineIn } from './compile.js';
import { readReport } from './outcome.js';

const withBody = (body: string) => compile('hasWon', countTurns(`function hasWon() {\n${body}\n}`));

function lineOfFailure(run: () => unknown): number | undefined {
  try {
    run();
  } catch (error) {
    return lineIn((error as Error).stack);
  }
  throw new Error('The code did not throw.');
}

test.each([
  'for (;;);',
  'while (true) {}',
  'do continue; while (true)',
  'for (let i = 0; i < 3; ) for (const x of [1]) x',
  'const list = [1]; for (const x of list) list.push(x)',
])('the endless loop `%s` ends with an error on its line', async (loop) => {
  expect(await withBody(loop)).toThrow('does not seem to end');
  expect(lineOfFailure(await withBody(`\n\n${loop}`))).toBe(4);
});

test.each([
  'let n = 0; for (let i = 0; i < 3; i++) n++\nreturn n',
  'let n = 0; do n++; while (n < 3)\nreturn n',
  'let n = 0; while (n < 3) if (n > 5) break; else n++; return n',
  'let n = 0; outer: for (const i of [1, 2, 3]) for (;;) { n++; continue outer }return n',
  'let n = 0; for (const i in [1, 2, 3]) for (const j of [1]) n++;for (;;) return n',
  'let n = 0; while (n < 3) n++ // for (;;)\nreturn "for(;;);".length - 8 + n',
  'let n = 0; for (var i = 0; n++ < 2; ); return n',
])('counting the turns of loops does not change the result of `%s`', async (body) => {
  expect((await withBody(body))()).toBe(3);
});

test('each call may make as many turns as the first', async () => {
  const answer = await withBody('for (let i = 0; i < 60_000; i++); return true');
  expect([answer(), answer()]).toEqual([true, true]);
});

test('two nested loops over a long log are not taken for an infinite loop', async () => {
  const answer = await withBody(
    'const [{ log }] = arguments; for (const a of log) for (const b of log); return true',
  );
  expect(answer({ log: Array(1_000).fill(0) })).toBe(true);
});

test('an arrow function works, with a BOM, no-break spaces, a helper and a last comment', async () => {
  const code = '\uFEFFconst yes =\u00A0true\r\nconst hasWon = () => yes // done';
  expect((await compile('hasWon', countTurns(code)))()).toBe(true);
});

test('a renamed function gets an error with the expected name', async () => {
  await expect(compile('hasWon', 'function won() {}')).rejects.toThrow('no function named hasWon');
});

test.each([
  ['no text', { verdict: 'agrees', runs: 1 }],
  ['no JSON', '{'],
  ['an unknown verdict', '{"verdict":"perfect","runs":1}'],
  ['a negative count', '-1'],
  [
    'a long message',
    JSON.stringify({ verdict: 'error', runs: 0, problem: { message: 'x'.repeat(2_001) } }),
  ],
  ['a malformed run', '{"verdict":"unsafe","runs":1,"run":{"moves":["<b>"]}}'],
  ['too much text', `${' '.repeat(500_000)}1`],
])('a report from the sandbox is refused if it has %s', (_name, report) => {
  expect(readReport(report)).toBeNull();
});

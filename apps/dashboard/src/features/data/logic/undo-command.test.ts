import { execFileSync } from 'node:child_process';
import { expect, test } from 'vitest';
import { undoCommand } from './undo-command.js';

const url = 'http://[::1]:8000';
const options = ['--from', '1204', '--to', '1260', '--url', url];
const commandOf = (prefix: string) => undoCommand(prefix, { from: 1_204, to: 1_260 }, url);

/** The arguments that a shell passes to `npx`. */
function argumentsOf(prefix: string): string[] {
  const script = `npx() { printf '%s\\n' "$@"; }; ${commandOf(prefix)}`;
  return execFileSync('sh', ['-c', script], { encoding: 'utf8' }).trimEnd().split('\n');
}

test.each(['prices/', "Ann's $HOME/*/", '~ #é:'])('a shell passes %s as one argument', (prefix) => {
  expect(argumentsOf(prefix)).toEqual(['quorate', 'undo', '--prefix', prefix, ...options]);
});

test('a prefix that looks like an option comes last, after --', () => {
  expect(argumentsOf('-a/')).toEqual(['quorate', 'undo', '--prefix', ...options, '--', '-a/']);
});

test('a prefix with a control character gets no command', () => {
  expect(commandOf('a\u0003b/')).toBeNull();
});

import { expect, onTestFinished, test, vi } from 'vitest';
import { curlProgram, posixWord, shellWord, withVariables } from './shell.js';

function pretend(system: NodeJS.Platform): void {
  const platform = vi.spyOn(process, 'platform', 'get').mockReturnValue(system);
  onTestFinished(() => platform.mockRestore());
}

test.each([
  ['C:\\data\\n1', 'C:\\data\\n1'],
  ['C:\\My Data', "'C:\\My Data'"],
  ["it's $HOME", "'it''s $HOME'"],
  ['it’s', "'it’’s'"],
  ['a,b', "'a,b'"],
  ['@a', "'@a'"],
  ['-a.b', "'-a.b'"],
  ['1kb', "'1kb'"],
  ['', "''"],
])('on Windows, %j is the PowerShell word %s', (text, word) => {
  pretend('win32');
  expect(shellWord(text)).toBe(word);
});

test('on Windows, commands are for PowerShell, and scripts for sh keep their quotes', () => {
  pretend('win32');
  expect(curlProgram()).toBe('curl.exe');
  expect(withVariables({ A: 'n1', B: 'C:\\a b' }, 'run')).toBe(
    "$env:A='n1'; $env:B='C:\\a b'; run",
  );
  expect(posixWord("it's")).toBe(String.raw`'it'\''s'`);
});

test.each(['linux', 'darwin'] as const)('on %s, commands are for a POSIX shell', (system) => {
  pretend(system);
  expect(curlProgram()).toBe('curl');
  expect(withVariables({ A: 'n1', B: '/a b' }, 'run')).toBe("A=n1 B='/a b' run");
});

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { temporaryFolder } from '@quorate/test-kit';
import { expect, it, onTestFinished } from 'vitest';
import { readTextFile } from './text-file.js';

it.each([
  ['Notepad', 'utf8'],
  ['PowerShell', 'utf16le'],
] as const)('reads a file that %s has saved', (_program, encoding) => {
  const file = join(temporaryFolder(onTestFinished), 'tokens.txt');
  writeFileSync(file, '\uFEFFoperator 3f9c zoë\r\n', encoding);
  expect(readTextFile(file)).toBe('operator 3f9c zoë\r\n');
});

it('a comment in Latin-1 leaves the other lines intact', () => {
  const file = join(temporaryFolder(onTestFinished), 'node.env');
  writeFileSync(file, '# café\nRAFT_NODE_ID=n1', 'latin1');
  expect(readTextFile(file)).toBe('# caf\uFFFD\nRAFT_NODE_ID=n1');
});

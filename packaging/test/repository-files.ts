import { execFileSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { pathOf } from '../entries.js';

/** All files that Git does not ignore, relative to the repository root. */
export function repositoryFiles(): string[] {
  const list = ['ls-files', '-z', '--cached', '--others', '--exclude-standard'];
  return execFileSync('git', list, { cwd: pathOf('.'), encoding: 'utf8' })
    .split('\0')
    .filter((file) => file !== '' && existsSync(pathOf(file)));
}

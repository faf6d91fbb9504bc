import { execFileSync } from 'node:child_process';
import { expect, it } from 'vitest';
import { pathOf } from './shipped.js';

it('the build of the image gets each checked-in file', () => {
  // Git takes the place of Docker. It also applies a pattern without a slash to subfolders, which only makes this stricter.
  const args = [
    'ls-files',
    '--cached',
    '--ignored',
    '--exclude-from=deploy/Dockerfile.dockerignore',
  ];
  expect(execFileSync('git', args, { cwd: pathOf('..'), encoding: 'utf8' })).toBe('');
});

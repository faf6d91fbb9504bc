import { pathToFileURL } from 'node:url';
import { temporaryFolder } from '@quorate/test-kit';
import { expect, it, onTestFinished } from 'vitest';
import { cloneInto, run, testInstallation } from './installation.js';

const gitUrlIn = (dir: string) => `git+${pathToFileURL(cloneInto(dir)).href}`;

// npm clones the repository, installs its dependencies there and builds the package: this takes about a minute.
testInstallation(gitUrlIn);

it('npx builds the package from a Git URL, and runs its command', () => {
  const dir = temporaryFolder(onTestFinished);
  expect(run('npx', ['--yes', gitUrlIn(dir), '--help'], dir)).toMatch(/^Usage: quorate/);
});

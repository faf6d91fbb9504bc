import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { temporaryFolder } from '@quorate/test-kit';
import { expect, it, onTestFinished } from 'vitest';
import { cloneInto, run, testInstallation } from './installation.js';

testInstallation((dir) => {
  const clone = cloneInto(dir);
  return join(clone, run('npm', ['pack', '--silent'], clone).trim());
});

it('npm ci in a checkout builds nothing', () => {
  const dir = temporaryFolder(onTestFinished);
  const clone = cloneInto(dir);
  run('npm', ['ci', '--silent'], clone);
  expect(existsSync(join(clone, 'libs', 'raft', 'dist'))).toBe(false);
});

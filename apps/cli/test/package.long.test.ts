import { existsSync } from 'node:fs';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { cloneInto, run, testInstallation } from './installation.js';

testInstallation((clone) => join(clone, run('npm', ['pack', '--silent'], clone).trim()));

it('npm ci in a checkout builds nothing', async () => {
  const dir = await mkdtemp(join(tmpdir(), 'quorate-checkout-'));
  onTestFinished(() => rm(dir, { recursive: true }));
  const clone = cloneInto(dir);
  run('npm', ['ci', '--silent', '--prefer-offline'], clone);
  expect(existsSync(join(clone, 'libs', 'raft', 'dist'))).toBe(false);
});

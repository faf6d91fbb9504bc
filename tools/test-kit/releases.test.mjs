import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { after, test } from 'node:test';
import { root } from '../lib/workspace.mjs';
import { previousRelease } from './releases.mjs';
import { temporaryFolder } from './temporary-folder.mjs';

// After a release, package.json keeps its version until the next one starts.
test('the previous release has the minor version of package.json, or the one before', () => {
  const { version } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'));
  const [major, minor] = version.split('.');
  const before = `${major}.${minor - 1}`;
  const remedy = `tools/test-kit/releases.mjs must name ${before} and its commit.`;
  assert.ok([before, `${major}.${minor}`].includes(previousRelease.version), remedy);
});

test('a release that the Git history lacks gives an error with the cause and the remedy', async () => {
  process.env.XDG_CACHE_HOME = temporaryFolder(after);
  const { releasedCheckout } = await import('./packages.mjs');
  await assert.rejects(releasedCheckout('f'.repeat(40)), /history.*git fetch --unshallow/);
});

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { after, test } from 'node:test';
import { root } from '../lib/workspace.mjs';
import { previousRelease } from './releases.mjs';
import { temporaryFolder } from './temporary-folder.mjs';

test('the previous release is the minor version before that of package.json', () => {
  const { version } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'));
  const [major, minor] = version.split('.');
  const expected = `${major}.${minor - 1}`;
  const remedy = `tools/test-kit/releases.mjs must name ${expected} and its commit.`;
  assert.equal(previousRelease.version, expected, remedy);
});

test('a release that the Git history lacks gives an error with the cause and the remedy', async () => {
  process.env.XDG_CACHE_HOME = temporaryFolder(after);
  const { releasedCheckout } = await import('./packages.mjs');
  await assert.rejects(releasedCheckout('f'.repeat(40)), /history.*git fetch --unshallow/);
});

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { after, test } from 'node:test';
import { root } from '../lib/workspace.mjs';
import { builtReleasesSince, releases } from './releases.mjs';
import { temporaryFolder } from './temporary-folder.mjs';

const versionsOf = (list) => list.map(({ version }) => version);

test('the table has each minor version from 0.2 up to the one before that of package.json', () => {
  const { version } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'));
  const [major, minor] = version.split('.');
  const earlier = Array.from({ length: minor - 2 }, (_, at) => `${major}.${at + 2}`);
  const remedy = `tools/test-kit/releases.mjs must list ${earlier.join(', ')}.`;
  assert.deepEqual(versionsOf(releases), earlier, remedy);
});

test('by default, only the previous release and those with a new format are built', () => {
  const built = versionsOf(builtReleasesSince('0.2', {}));
  assert.deepEqual(built.slice(0, 4), ['0.2', '0.3', '0.4', '0.5']);
  assert.equal(built.at(-1), releases.at(-1).version);
  assert.ok(!built.includes('0.6'));
});

test('with RELEASES=all, every release is built', () => {
  assert.deepEqual(builtReleasesSince('0.2', { RELEASES: 'all' }), releases);
});

test('a release that the Git history lacks gives an error with the cause and the remedy', async () => {
  process.env.XDG_CACHE_HOME = temporaryFolder(after);
  const { releasedCheckout } = await import('./packages.mjs');
  await assert.rejects(releasedCheckout('f'.repeat(40)), /history.*git fetch --unshallow/);
});

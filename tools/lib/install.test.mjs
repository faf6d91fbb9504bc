import assert from 'node:assert/strict';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { after, test } from 'node:test';
import { temporaryFolder } from '../test-kit/index.mjs';
import { isInstalled } from './install.mjs';

const lockedPackages = {
  '': { version: '0.1.0' },
  'libs/raft': { version: '0.1.0' },
  'node_modules/a': { version: '1.0.0', integrity: 'sha512-a' },
  'node_modules/only-on-mac': { version: '1.0.0', integrity: 'sha512-m', optional: true },
};

/** Whether a checkout with these packages in node_modules counts as installed; null for no node_modules. */
function isInstalledWith(installedPackages, locked = lockedPackages) {
  const folder = temporaryFolder(after);
  const write = (path, packages) => writeFileSync(join(folder, path), JSON.stringify({ packages }));
  write('package-lock.json', locked);
  if (installedPackages) {
    mkdirSync(join(folder, 'node_modules'));
    write('node_modules/.package-lock.json', installedPackages);
  }
  return isInstalled(folder);
}

test('the dependencies are installed if node_modules has all packages that are not optional', () => {
  assert.equal(isInstalledWith({ 'node_modules/a': lockedPackages['node_modules/a'] }), true);
});

test('a missing package, a different version or a missing node_modules requires an installation', () => {
  assert.equal(isInstalledWith({}), false);
  assert.equal(
    isInstalledWith({ 'node_modules/a': { version: '1.0.1', integrity: 'sha512-b' } }),
    false,
  );
  assert.equal(isInstalledWith(null), false);
});

test('the dependencies are not installed while the link to a new workspace is missing', () => {
  const links = { 'node_modules/@quorate/raft': { resolved: 'libs/raft', link: true } };
  assert.equal(isInstalledWith({}, links), false);
  assert.equal(isInstalledWith(links, links), true);
});

import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { after, test } from 'node:test';
import { temporaryFolder } from '../test-kit/index.mjs';

const run = (script) =>
  spawnSync(process.execPath, ['--input-type=module', '-e', script], {
    cwd: import.meta.dirname,
    encoding: 'utf8',
  });

test('on native Windows, `npm test` says in one line to use WSL', () => {
  const { status, stderr } = run(`
    Object.defineProperty(process, 'platform', { value: 'win32' });
    await import('../test.mjs');`);
  assert.equal(status, 1);
  assert.match(stderr, /^.*Use WSL.*\n$/);
});

test('a checkout accepts only the supported versions of Node.js', () => {
  const check = (version) =>
    run(`
      Object.defineProperty(process.versions, 'node', { value: '${version}' });
      await import('../../apps/cli/bin/check-node.js');`);
  for (const version of ['26.0.0', '27.1.0']) assert.equal(check(version).status, 0);
  for (const version of ['20.19.0', '25.9.0']) {
    const { status, stderr } = check(version);
    assert.equal(status, 1, version);
    assert.match(stderr, /^Quorate needs Node.js 26 or newer/);
  }
});

/** Installs a package with an `apt-get` whose first `failures` calls fail with this error. */
function aptInstall(error, failures) {
  const folder = temporaryFolder(after);
  const script = `#!/bin/sh
    echo "$2" >> calls
    [ $(wc -l < calls) -gt ${failures} ] || { echo '${error}' >&2; exit 100; }`;
  writeFileSync(join(folder, 'apt-get'), script, { mode: 0o755 });
  const result = spawnSync('bash', [join(import.meta.dirname, '../apt-install.sh'), 'chromium'], {
    cwd: folder,
    env: { PATH: `${folder}:${process.env.PATH}` },
    encoding: 'utf8',
  });
  return { ...result, calls: readFileSync(join(folder, 'calls'), 'utf8').trim().split('\n') };
}

test('a system package is installed after another program has released the lock of apt', () => {
  const { status, stdout, calls } = aptInstall('E: Could not get lock /var/lib/apt/lists/lock', 1);
  assert.deepEqual([status, calls], [0, ['update', 'update', 'install']]);
  assert.match(stdout, /Waiting for another program/);
});

test('any other error of apt is reported without a retry', () => {
  const { status, stderr, calls } = aptInstall('E: Unable to locate package', 9);
  assert.deepEqual([status, calls], [1, ['update', 'install']]);
  assert.match(stderr, /Unable to locate package/);
});

import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { existsSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { after, test } from 'node:test';
import { temporaryFolder } from '../test-kit/temporary-folder.mjs';
import { root } from './workspace.mjs';

/** Runs `.ci/run` with stand-ins for the programs that it calls. Returns the calls that they print. */
function runCi(exitCode, programs = {}) {
  const bin = temporaryFolder(after);
  const all = {
    npm: `echo "npm $*"; exit ${exitCode}`,
    'redis-server': '',
    nginx: '',
    jq: '',
    chromium: '',
    'chromium-headless-shell': '',
    ...programs,
  };
  for (const [name, script] of Object.entries(all)) {
    writeFileSync(join(bin, name), `#!/bin/sh\n${script}\n`, { mode: 0o755 });
  }
  // The PATH has no other programs, so that the machine's own micromamba is never started.
  for (const name of ['bash', 'dirname']) {
    const file = ['/usr/bin', '/bin'].map((dir) => join(dir, name)).find(existsSync);
    symlinkSync(file, join(bin, name));
  }
  const env = { PATH: bin, TMPDIR: bin };
  const { status, stdout } = spawnSync(join(root, '.ci/run'), { env, encoding: 'utf8' });
  return { status, calls: stdout.match(/^(npm|micromamba) .*/gm) };
}

test('CI runs each suite once', () => {
  assert.deepEqual(runCi(0), { status: 0, calls: ['npm test', 'npm run test:all'] });
});

test('CI fails with the first suite that fails', () => {
  assert.deepEqual(runCi(3), { status: 3, calls: ['npm test'] });
});

test('with micromamba, CI first installs a current nginx where the proxy tests look for it', () => {
  const { status, calls } = runCi(0, { micromamba: 'echo "micromamba $*"' });
  assert.match(calls[0], /^micromamba create .*\/\.ci\/nginx .* conda-forge nginx>=/);
  assert.deepEqual([status, ...calls.slice(1)], [0, 'npm test', 'npm run test:all']);
});

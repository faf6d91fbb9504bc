import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { after, test } from 'node:test';
import { temporaryFolder } from '../test-kit/temporary-folder.mjs';
import { root } from './workspace.mjs';

/** Runs `.ci/run` with stand-ins for the programs that it calls. Returns the calls of npm. */
function runCi(exitCode) {
  const bin = temporaryFolder(after);
  const all = {
    npm: `echo "npm $*"; exit ${exitCode}`,
    'redis-server': '',
    nginx: '',
    jq: '',
  };
  for (const [name, script] of Object.entries(all)) {
    writeFileSync(join(bin, name), `#!/bin/sh\n${script}\n`, { mode: 0o755 });
  }
  const env = { PATH: `${bin}:/usr/bin:/bin`, TMPDIR: bin };
  const { status, stdout } = spawnSync(join(root, '.ci/run'), { env, encoding: 'utf8' });
  return { status, calls: stdout.match(/^npm .*/gm) };
}

test('CI runs each suite once', () => {
  assert.deepEqual(runCi(0), { status: 0, calls: ['npm test', 'npm run test:all'] });
});

test('CI fails with the first suite that fails', () => {
  assert.deepEqual(runCi(3), { status: 3, calls: ['npm test'] });
});

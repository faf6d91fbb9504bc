import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { after, test } from 'node:test';
import { temporaryFolder } from '../test-kit/temporary-folder.mjs';
import { root } from './workspace.mjs';

const installs = `while [ "$1" != --prefix ]; do shift; done
  mkdir -p "$2/bin"; printf '#!/bin/sh\\necho 26' > "$2/bin/node"; chmod +x "$2/bin/node"`;

/** Runs `.ci/run` with stand-ins for the programs that it calls. Returns each call of npm, with its version of Node.js. */
function runCi(programs) {
  const bin = temporaryFolder(after);
  const all = {
    npm: 'echo "npm $* under $(node)"',
    'redis-server': '',
    nginx: '',
    jq: '',
    ...programs,
  };
  for (const [name, script] of Object.entries(all)) {
    writeFileSync(join(bin, name), `#!/bin/sh\n${script}\n`, { mode: 0o755 });
  }
  const env = { PATH: `${bin}:/usr/bin:/bin`, TMPDIR: bin };
  const { status, stdout } = spawnSync(join(root, '.ci/run'), { env, encoding: 'utf8' });
  return { status, calls: stdout.match(/^npm .*/gm) };
}

test('under an older Node.js, CI also runs the quick tests under the newest LTS', () => {
  assert.deepEqual(runCi({ node: 'echo 20', micromamba: installs }), {
    status: 0,
    calls: ['npm test under 20', 'npm test under 26', 'npm run test:all under 20'],
  });
});

test('CI fails if it cannot install the newest LTS', () => {
  assert.deepEqual(runCi({ node: 'echo 20', micromamba: 'exit 3' }), {
    status: 3,
    calls: ['npm test under 20'],
  });
});

test('under the newest LTS, CI runs each suite once', () => {
  assert.deepEqual(runCi({ node: 'echo 26', micromamba: 'exit 3' }), {
    status: 0,
    calls: ['npm test under 26', 'npm run test:all under 26'],
  });
});

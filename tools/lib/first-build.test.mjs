import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { cpSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { after, test } from 'node:test';
import { root, temporaryFolder } from '../test-kit/index.mjs';
import { ended } from './child.mjs';

const setup = "import firstBuild from './tools/lib/first-build.mjs'; await firstBuild();";

/** A checkout that has never been built. Its Nx writes some output, and ends with the command `last`. */
function newCheckout() {
  const folder = temporaryFolder(after);
  const write = (path, text) => writeFileSync(join(folder, path), text, { mode: 0o755 });
  cpSync(join(root, 'tools/lib'), join(folder, 'tools/lib'), { recursive: true });
  for (const name of ['libs', 'node_modules']) mkdirSync(join(folder, name));
  write('nx.sh', 'echo build >> builds\nmkdir -p apps/cli/dist\neval "$LAST"');
  write(
    'node_modules/nx.js',
    "process.exit(require('child_process').spawnSync('sh', ['nx.sh']).status);",
  );
  return {
    write,
    builds: () => readFileSync(join(folder, 'builds'), 'utf8').match(/build/g).length,
    async startRunner(last = 'true') {
      const env = { PATH: process.env.PATH, LAST: last };
      const args = ['--input-type=module', '--eval', setup];
      return (await ended(spawn(process.execPath, args, { cwd: folder, env }))).code;
    },
  };
}

test('a test runner builds a new checkout, but does not rebuild it after a change', async () => {
  const checkout = newCheckout();
  assert.equal(await checkout.startRunner(), 0);
  checkout.write('libs/changed.ts', '');
  assert.equal(await checkout.startRunner(), 0);
  assert.equal(checkout.builds(), 1);
});

test('a test runner retries a first build that has failed halfway', async () => {
  const checkout = newCheckout();
  assert.equal(await checkout.startRunner('false'), 1);
  assert.equal(await checkout.startRunner(), 0);
  assert.equal(checkout.builds(), 2);
});

test('a test runner waits for the first build of another runner', async () => {
  const checkout = newCheckout();
  // A process that waits for the lock keeps a file beside it.
  const untilOtherWaits = `until ls .nx/prepare.lock.* 2> /dev/null; do
    if [ -f ended ] || [ "$(cat builds)" != build ]; then exit 1; fi
    sleep 0.1
  done`;
  const runners = [1, 2].map(() =>
    checkout.startRunner(untilOtherWaits).finally(() => checkout.write('ended', '')),
  );
  assert.deepEqual(await Promise.all(runners), [0, 0]);
  assert.equal(checkout.builds(), 1);
});

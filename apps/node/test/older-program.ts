import { execFile } from 'node:child_process';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { promisify } from 'node:util';
import { onTestFinished } from 'vitest';

const run = promisify(execFile);

/** The path of a release's node. Builds it, unless `QUORATE_OLDER_CHECKOUT` names a built checkout. */
export async function olderProgram(commit: string): Promise<string> {
  return resolve(
    process.env.QUORATE_OLDER_CHECKOUT ?? (await build(commit)),
    'apps/node/dist/main.js',
  );
}

async function build(commit: string): Promise<string> {
  const dir = await mkdtemp(join(tmpdir(), 'quorate-older-'));
  onTestFinished(() => rm(dir, { recursive: true, force: true }), 600_000);
  // The variables of the npm and Nx that run this test would point the build at this checkout.
  const inherited = Object.entries(process.env).filter(
    ([name]) => !/^(NX_|npm_config_(local_prefix|workspace))/.test(name),
  );
  const options = { cwd: dir, env: { ...Object.fromEntries(inherited), NX_DAEMON: 'false' } };
  await run('git', [
    'clone',
    '--shared',
    '--no-checkout',
    join(import.meta.dirname, '../../..'),
    dir,
  ]);
  await run('git', ['checkout', commit], options);
  await run('npm', ['ci', '--prefer-offline', '--no-audit'], options);
  await run('npx', ['nx', 'build', '@quorate/node'], options);
  return dir;
}

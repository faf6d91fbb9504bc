import { execFile, execFileSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { mkdir, rename, rm } from 'node:fs/promises';
import { homedir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { exclusively } from '../lib/exclusively.mjs';
import { root } from '../lib/workspace.mjs';
import { previousRelease } from './releases.mjs';

const { NODE_EXTRA_CA_CERTS, QUORATE_NPM_CA_CERTS = NODE_EXTRA_CA_CERTS } = process.env;

export const userEnvironment = {
  // Nx also sets FORCE_COLOR, about which Node.js warns if the user has set NO_COLOR.
  ...Object.fromEntries(
    Object.entries(process.env).filter(([name]) => !/^(npm_|nx_|FORCE_COLOR$)/i.test(name)),
  ),
  // `npm test` takes it from the other processes.
  NODE_EXTRA_CA_CERTS: QUORATE_NPM_CA_CERTS,
};

export function packBuiltPackage(folder) {
  if (!existsSync(join(root, 'built'))) {
    throw new Error('The package is not built. Run `npm run prepare` first.');
  }
  // `prepare` would replace the files that other tests use. npm 10 runs it in spite of --ignore-scripts.
  const args = ['pack', '--silent', '--script-shell=true', '--pack-destination', folder];
  const name = execFileSync('npm', args, { cwd: root, env: userEnvironment, encoding: 'utf8' });
  return join(folder, name.trim());
}

/** Outside the repository, so that a release cannot import today's packages by mistake. */
const cache = join(process.env.XDG_CACHE_HOME ?? join(homedir(), '.cache'), 'quorate');

const run = (cwd, command, ...args) =>
  promisify(execFile)(command, args, { cwd, env: { ...userEnvironment, NX_DAEMON: 'false' } });
const remove = (...path) => rm(join(...path), { recursive: true, force: true });

export async function releasedCheckout(commit = previousRelease.commit) {
  const folder = join(cache, 'partial-releases', commit);
  await exclusively(async () => {
    if (existsSync(folder)) return;
    const unfinished = `${folder}.unfinished`;
    await checkOut(commit, unfinished);
    await buildNodeAndLibraries(unfinished);
    await Promise.all(['node_modules', '.nx', '.git'].map((name) => remove(unfinished, name)));
    await rename(unfinished, folder);
  }, `${folder}.lock`);
  return folder;
}

async function checkOut(commit, folder) {
  await run(root, 'git', 'cat-file', '-e', commit).catch((cause) => {
    throw new Error(
      `This test needs the release ${commit}, which Git cannot find in the history. In a shallow clone, run ` +
        '`git fetch --unshallow`. In place of an archive or a squashed fork, use a clone of the original repository.',
      { cause },
    );
  });
  await remove(folder);
  await run(cache, 'git', 'clone', '--shared', '--no-checkout', root, folder);
  await run(folder, 'git', 'checkout', commit);
}

/** No test runs these programs of a release. Its bundler only needs their output folders to exist. */
const unusedApps = ['cli', 'dashboard', 'playground', 'supervisor'];

async function buildNodeAndLibraries(folder) {
  await run(folder, 'npm', 'ci', '--prefer-offline', '--no-audit', '--ignore-scripts');
  const excluded = [...unusedApps, 'bench'].map((name) => `@quorate/${name}`).join();
  await run(folder, 'npm', 'run', 'build', '--', `--exclude=${excluded}`);
  for (const name of unusedApps) await mkdir(join(folder, 'apps', name, 'dist'));
  await run(folder, 'npm', 'run', 'bundle', '--workspace', 'packaging');
}

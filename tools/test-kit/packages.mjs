import { execFile, execFileSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { rename, rm } from 'node:fs/promises';
import { homedir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { exclusively } from '../lib/exclusively.mjs';
import { root } from '../lib/workspace.mjs';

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
const cache = join(process.env.XDG_CACHE_HOME ?? join(homedir(), '.cache'), 'quorate', 'releases');

export async function releasedCheckout(commit) {
  const folder = join(cache, commit);
  await exclusively(() => existsSync(folder) || build(commit, folder), `${folder}.lock`);
  return folder;
}

async function build(commit, folder) {
  const unfinished = `${folder}.unfinished`;
  const remove = (path) => rm(join(unfinished, path), { recursive: true, force: true });
  const run = (command, args, cwd = unfinished) =>
    promisify(execFile)(command, args, { cwd, env: userEnvironment });
  await remove('.');
  await run('git', ['clone', '--shared', '--no-checkout', root, unfinished], cache);
  await run('git', ['checkout', commit]);
  await run('npm', ['ci', '--prefer-offline', '--no-audit', '--ignore-scripts']);
  // Packing builds the release. The `.npmrc` of some releases switches that off.
  await run('npm', ['pack', '--silent', '--ignore-scripts=false']);
  await Promise.all(['node_modules', '.nx', '.git'].map(remove));
  await rename(unfinished, folder);
}

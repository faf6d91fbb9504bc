import { execFile } from 'node:child_process';
import { existsSync } from 'node:fs';
import { rename, rm } from 'node:fs/promises';
import { homedir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { exclusively } from '../lib/exclusively.mjs';

const { NODE_EXTRA_CA_CERTS, QUORATE_NPM_CA_CERTS = NODE_EXTRA_CA_CERTS } = process.env;

export const userEnvironment = {
  ...Object.fromEntries(Object.entries(process.env).filter(([name]) => !/^(npm|nx)_/i.test(name))),
  // `npm test` takes it from the other processes.
  NODE_EXTRA_CA_CERTS: QUORATE_NPM_CA_CERTS,
};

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
  const repository = join(import.meta.dirname, '../..');
  await remove('.');
  await run('git', ['clone', '--shared', '--no-checkout', repository, unfinished], cache);
  await run('git', ['checkout', commit]);
  await run('npm', ['ci', '--prefer-offline', '--no-audit', '--ignore-scripts']);
  await run('npm', ['pack', '--silent']);
  await Promise.all(['node_modules', '.nx', '.git'].map(remove));
  await rename(unfinished, folder);
}

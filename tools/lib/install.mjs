import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { run } from './child.mjs';
import { root, say, ToolError } from './workspace.mjs';

const options = [
  '--loglevel=error',
  // No dependency needs its script, and our own `prepare` may be the caller.
  '--ignore-scripts',
  // An outer npm passes its settings on, for example `npm pack --dry-run`.
  '--include=dev',
  '--no-dry-run',
  '--no-global',
];

/**
 * Whether node_modules has all packages of the lock file. npm lists the packages that it has installed in
 * node_modules/.package-lock.json.
 */
export function isInstalled(folder = root) {
  const installedList = join(folder, 'node_modules', '.package-lock.json');
  if (!existsSync(installedList)) return false;
  const installed = packagesOf(installedList);
  return Object.entries(packagesOf(join(folder, 'package-lock.json')))
    .filter(([path, { optional }]) => path.includes('node_modules/') && !optional)
    .every(([path, { version, integrity, link }]) => {
      const found = installed[path];
      return found?.version === version && found?.integrity === integrity && found?.link === link;
    });
}

export async function install() {
  if (isInstalled()) return;
  say('Installing the dependencies (npm ci); this takes about half a minute.');
  if ((await run('npm', ['ci', ...options])) !== 0) {
    throw new ToolError(
      'The dependencies could not be installed. The reason is in the output of npm above.',
    );
  }
}

function packagesOf(lockFile) {
  return JSON.parse(readFileSync(lockFile, 'utf8')).packages;
}

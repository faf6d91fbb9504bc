import { spawnSync } from 'node:child_process';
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
  '--include=optional',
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

/** Call this before a build. It also repairs an installation that another Node.js or another system has made. */
export async function install() {
  if (isInstalled() && bundlerError() === null) return;
  say('Installing the dependencies (npm ci).');
  if ((await run('npm', ['ci', ...options])) !== 0) {
    throw new ToolError(
      'The dependencies could not be installed. The reason is in the output of npm above.',
    );
  }
  const error = bundlerError();
  if (error === null) return;
  throw new ToolError(
    `${error}\nThe bundler Rolldown does not load with Node.js ${process.version} on ${process.platform} ${process.arch}, even after a new installation. ` +
      'The reason is above. Run `npm pack` on another system, and install that file, which needs no bundler.',
  );
}

/**
 * Rolldown's native binding is an optional dependency, which npm skips silently. A child process loads it, because Node.js
 * caches a failed import, and Windows cannot delete a loaded binding.
 */
function bundlerError() {
  const script = `import('rolldown').catch((error) => {
    for (let each = error.cause ?? error; each; each = each.cause) console.error(each.message.split('\\n')[0]);
    process.exit(1);
  })`;
  const { status, stderr } = spawnSync(process.execPath, ['-e', script], { cwd: root });
  return status === 0 ? null : String(stderr).trim();
}

function packagesOf(lockFile) {
  return JSON.parse(readFileSync(lockFile, 'utf8')).packages;
}

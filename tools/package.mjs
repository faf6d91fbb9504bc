#!/usr/bin/env node
// `npm run prepare`: builds what the package `quorate` holds. npm runs it for `npm pack` and for a Git URL.
import '../apps/cli/bin/check-node.js';
import { realpathSync } from 'node:fs';
import { run } from './lib/child.mjs';
import { prepare } from './lib/prepare.mjs';
import { root, runTool } from './lib/workspace.mjs';

/**
 * npm also runs this script after it has installed the checkout's own dependencies, where no package is needed. It sets
 * `npm_package_resolved` only when the checkout itself is what it packs or installs.
 */
function installsOnlyDependencies({ npm_command: command = '', npm_package_resolved: source }) {
  return /^(ci|install)/.test(command) && source === undefined;
}

/** `npx quorate` in the checkout links the checkout into npm's cache, and then runs `quorate.mjs`, which needs no package. */
function runsOwnCommand({ npm_command: command, npm_config_local_prefix: project = '/' }) {
  return command === 'exec' && realpathSync.native(project) === realpathSync.native(root);
}

await runTool(async () => {
  if (installsOnlyDependencies(process.env) || runsOwnCommand(process.env)) return 0;
  await prepare();
  const runScript = (name, options) =>
    run('npm', ['run', '--silent', name, '--workspace', 'packaging'], options);
  // The bundler would list every file. Its errors go to standard error.
  return (await runScript('bundle', { stdout: 'ignore' })) || runScript('docs');
});

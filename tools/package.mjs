#!/usr/bin/env node
// `npm run prepare`: builds what the package `quorate` holds. npm runs it for `npm pack` and for a Git URL.
import './lib/check-node.mjs';
import { run } from './lib/child.mjs';
import { prepare } from './lib/prepare.mjs';
import { runTool } from './lib/workspace.mjs';

/**
 * npm also runs this script after it has installed the checkout's own dependencies, where no package is needed. It sets
 * `npm_package_resolved` only when the checkout itself is what it packs or installs.
 */
function installsOnlyDependencies({ npm_command: command = '', npm_package_resolved: source }) {
  return /^(ci|install)/.test(command) && source === undefined;
}

await runTool(async () => {
  if (installsOnlyDependencies(process.env)) return 0;
  await prepare();
  const runScript = (name, options) =>
    run('npm', ['run', '--silent', name, '--workspace', 'packaging'], options);
  // The bundler would list every file. Its errors go to standard error.
  return (await runScript('bundle', { stdout: 'ignore' })) || runScript('docs');
});

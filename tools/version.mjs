#!/usr/bin/env node
// `npm version` runs this after it has changed the root's package.json, and commits the files that this stages.
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { run } from './lib/child.mjs';
import { outdatedCopies } from './lib/version-copies.mjs';
import { root, runTool } from './lib/workspace.mjs';

await runTool(async () => {
  const copies = outdatedCopies();
  for (const { file, text } of copies) writeFileSync(join(root, file), text);
  // The lock file has the versions of the workspaces too.
  const code = await run('npm', ['install', '--package-lock-only', '--ignore-scripts', '--silent']);
  return code || run('git', ['add', 'package-lock.json', ...copies.map(({ file }) => file)]);
});

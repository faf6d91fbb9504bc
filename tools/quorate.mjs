#!/usr/bin/env node
// The command `quorate`. The package runs its bundled copy, and contains no other file of this folder.
// A checkout runs its latest build. It does not rebuild, because other nodes may be running from those files.
import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { fileURLToPath } from 'node:url';

const prepare = fileURLToPath(new URL('prepare.mjs', import.meta.url));
const isCheckout = existsSync(prepare);
const cli = new URL(`../${isCheckout ? 'apps' : 'built'}/cli/`, import.meta.url);

if (isCheckout) {
  const { wasEverBuilt } = await import('./lib/build.mjs');
  if (!wasEverBuilt() || !existsSync(new URL('dist/main.js', cli))) {
    // The build prints to standard error, because standard output belongs to the command.
    const { status } = spawnSync(process.execPath, [prepare], { stdio: ['ignore', 2, 2] });
    if (status !== 0) process.exit(status ?? 1);
  }
}
await import(new URL('bin/quorate.js', cli).href);

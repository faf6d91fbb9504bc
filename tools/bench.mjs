#!/usr/bin/env node
// `npm run bench`: measures Quorate and etcd on this machine.
import '../apps/cli/bin/check-node.js';
import { fork } from 'node:child_process';
import { join } from 'node:path';
import { ended } from './lib/child.mjs';
import { prepare } from './lib/prepare.mjs';
import { refuseWindows } from './lib/windows.mjs';
import { root, runTool } from './lib/workspace.mjs';

await runTool(async () => {
  refuseWindows();
  await prepare();
  const main = join(root, 'bench', 'dist', 'main.js');
  // Some parts wait for large amounts of work.
  process.env.WAIT_SECONDS ??= '100';
  const { code } = await ended(fork(main, process.argv.slice(2), { execArgv: [] }));
  return code;
});

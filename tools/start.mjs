#!/usr/bin/env node
// `npm start`: installs and builds if necessary, then starts a local cluster.
import '../apps/cli/bin/check-node.js';
import { helpText } from '../apps/supervisor/src/cli/option-list.js';
import { prepare } from './lib/prepare.mjs';
import { supervise } from './lib/supervise.mjs';
import { runTool, say } from './lib/workspace.mjs';

const args = process.argv.slice(2);

await runTool(async () => {
  if (args.includes('--help') || args.includes('-h')) {
    say(helpText);
    return 0;
  }
  await prepare();
  return supervise(args);
});

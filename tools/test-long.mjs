#!/usr/bin/env node
// `npm run test:long`: the tests that take too long for `npm test`.
import './lib/check-node.mjs';
import { prepare } from './lib/prepare.mjs';
import { runChecks } from './lib/run-checks.mjs';
import { runTool } from './lib/workspace.mjs';

/** Workspaces with a script `test:long`, and how many minutes each takes on two cores. */
const parts = {
  '@quorate/raft-sim': 25,
  '@quorate/raft': 2,
  '@quorate/kv': 1,
  '@quorate/services': 1,
  '@quorate/client': 1,
  '@quorate/embed': 2,
  '@quorate/node': 17,
  '@quorate/dashboard': 1,
  '@quorate/playground': 1,
  '@quorate/packaging': 1,
  '@quorate/cli': 10,
  '@quorate/e2e': 22,
  // Last, because it fails without root and some programs: see deploy/vitest.long.config.ts.
  '@quorate/deploy': 3,
};

// One stage per workspace, so they run one after another: the first uses all cores, and the browser's tests measure times.
const stages = Object.entries(parts).map(([name, minutes]) => [
  {
    name: `${name}, about ${minutes} min`,
    command: `npm run test:long --workspace ${name}`,
    needsBrowser: name === '@quorate/e2e',
  },
]);

await runTool(async () => {
  await prepare();
  return runChecks(stages);
});

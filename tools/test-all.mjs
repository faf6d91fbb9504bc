#!/usr/bin/env node
// `npm run test:all`: what each change must pass after `npm test`. It repeats no test of that command.
import './lib/check-node.mjs';
import { nx, reports, withoutBuild } from './lib/nx-checks.mjs';
import { runChecks } from './lib/run-checks.mjs';
import { runTool } from './lib/workspace.mjs';

// These tests also depend on the package and on earlier releases, which the cache of Nx does not know.
const slowTests = `${withoutBuild} -t test --configuration=slow --skip-nx-cache`;

const sim = 'nice -n 10 node libs/raft-sim/dist/cli/main.js';

const stages = [
  [{ name: 'Build', command: 'node tools/prepare.mjs' }],
  [
    { name: 'Build the package', command: 'npm run --silent prepare' },
    { name: 'Unused code', command: `${nx} -t unused` },
  ],
  // The test of jobs under faults has eleven processes and a steady load. With too little of the processors, no worker keeps its lease.
  [
    {
      name: 'Slow tests of the add-ons',
      command: `${slowTests} --projects=tag:addon --parallel=2`,
    },
  ],
  [{ name: 'Other slow tests', command: `${slowTests} --exclude=tag:addon --parallel=3` }],
  [
    {
      name: 'Journeys in a browser',
      command: 'npx playwright test --config e2e --project=journeys',
      needsBrowser: true,
    },
    { name: '170 seeds of the simulator', command: `${sim} --seeds 170 --nodes 1..7` },
    {
      name: '30 seeds with the store',
      command: `${sim} --store --seeds 30 --nodes 1..5 --workers 1`,
    },
    {
      name: '30 seeds with distant nodes',
      command: `${sim} --distant --seeds 30 --nodes 3..5 --workers 1`,
    },
    {
      name: 'Bounded model checking',
      command: 'nice -n 10 node libs/raft-sim/dist/cli/model-check.js',
    },
  ],
];

await runTool(() => runChecks(stages, reports));

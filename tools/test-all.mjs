#!/usr/bin/env node
// `npm run test:all`: what each change must pass after `npm test`. It repeats no test of that command.
import '../apps/cli/bin/check-node.js';
import { runSuite } from './lib/run-suite.mjs';
import { runTool } from './lib/workspace.mjs';

// The tests start the same programs hundreds of times. The suite has its own temporary folder.
const cached = 'NODE_COMPILE_CACHE="$TMPDIR/compiled"';
// These tests also depend on the package and on earlier releases, which the cache of Nx does not know.
// Without the cache, their dependencies would be built again.
const slow = `${cached} nx run-many --configuration=slow --skip-nx-cache --exclude-task-dependencies`;
const sim = 'nice -n 10 node libs/raft-sim/dist/cli/main.js';

await runTool(() =>
  runSuite([
    'npm run --silent prepare',
    // The test of jobs under faults has eleven processes and a steady load. With too little of the processors, no worker keeps its lease.
    `${slow} -t test --projects=tag:addon --parallel=2`,
    // The slow tests and the journeys each leave the cores partly idle, so they run together.
    [
      `${slow} -t test unused --exclude=tag:addon --parallel=2`,
      // Not Nx targets: Nx gives each task its own session, and Linux's autogroups apply `nice`
      // only within a session.
      `${cached} playwright test --config e2e --project=journeys`,
      `${sim} --seeds 170 --nodes 1..7`,
      `${sim} --store --seeds 30 --nodes 1..5 --workers 1`,
      `${sim} --distant --seeds 30 --nodes 3..5 --workers 1`,
      'nice -n 10 node libs/raft-sim/dist/cli/model-check.js',
    ],
  ]),
);

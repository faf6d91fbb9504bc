#!/usr/bin/env node
// `npm test`: installs the dependencies if necessary and runs all checks.
import './lib/check-node.mjs';
import { runChecks } from './lib/run-checks.mjs';
import { runTool } from './lib/workspace.mjs';

// `static` prints the output of each project in one piece, as lib/command-output.mjs expects.
const output = '--output-style=static';

const stages = [
  [
    {
      name: 'Types, lint, format and build',
      command: 'npx nx run-many -t typecheck lint format-check build',
      options: `--parallel=3 ${output}`,
    },
  ],
  [
    // Beside the others from the start, because a browser and a cluster wait most of the time.
    {
      name: 'End-to-end tests',
      command: 'npx playwright test --config e2e --project=journeys',
      needsBrowser: true,
    },
    {
      name: 'Unit and integration tests',
      command: 'npx nx run-many -t test',
      // Everything is built. To build again would replace what the end-to-end tests use.
      options: `--exclude-task-dependencies --parallel=3 ${output}`,
    },
    { name: 'Tests of the tools', command: 'npm run test:tools' },
  ],
];

await runTool(() => runChecks(stages));

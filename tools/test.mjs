#!/usr/bin/env node
// `npm test`: installs the dependencies if necessary and runs all checks.
import './lib/check-node.mjs';
import { runChecks } from './lib/run-checks.mjs';
import { runTool } from './lib/workspace.mjs';

const nx = 'npx nx run-many --parallel=3 --output-style=static-failures-only';
const toolReporters =
  '--test-reporter=dot --test-reporter-destination=stdout --test-reporter=junit --test-reporter-destination=test-results/tools/junit.xml';

const stages = [
  [
    {
      name: 'Types, lint, format and build',
      command: `${nx} -t typecheck lint unused format-check build`,
    },
  ],
  [
    // Beside the others from the start, because a browser and a cluster wait most of the time.
    {
      name: 'End-to-end tests',
      command: 'npx playwright test --config e2e --project=journeys',
      reports: 'test-results/e2e',
      repeat: ({ file }) => `npx playwright test --config e2e --project=journeys ${file}`,
      needsBrowser: true,
    },
    {
      name: 'Unit and integration tests',
      // Everything is built. To build again would replace what the end-to-end tests use.
      command: `${nx} -t test --exclude-task-dependencies`,
      // nx.json names each report after the folder of its project.
      reports: 'test-results/unit',
      repeat: ({ report, file }) => `npx vitest run --root ${report} ${file}`,
    },
    {
      name: 'Tests of the tools',
      command: `node --test ${toolReporters} tools/*/*.test.mjs`,
      reports: 'test-results/tools',
      repeat: () => 'npm run test:tools',
    },
  ],
];

await runTool(() => runChecks(stages));

#!/usr/bin/env node
// `npm test`: installs the dependencies if necessary and runs all checks. Nx skips those whose inputs have not changed.
import './lib/check-node.mjs';
import { runChecks } from './lib/run-checks.mjs';
import { runTool } from './lib/workspace.mjs';

const nx = 'npx nx run-many --output-style=static-failures-only';
// To build again would replace files that running tests use.
const withoutBuild = `${nx} --exclude-task-dependencies`;

/**
 * A browser and a cluster use the processors for as long as they run, but mostly wait for timeouts and disks. So they go
 * first. The checks that only compute have a lower priority, but not so low that a busy machine would starve them.
 */
const stages = [
  [{ name: 'Build', command: `${nx} -t build --parallel=3` }],
  [
    { name: 'Tests in a browser', command: `${withoutBuild} -t e2e`, needsBrowser: true },
    { name: 'Tests of the server', command: `${withoutBuild} -t test --projects=@quorate/node` },
    {
      name: 'Other tests with real clusters',
      command: `${withoutBuild} -t test --projects=tag:real-clusters --exclude=@quorate/node --parallel=1`,
    },
    {
      name: 'Types, lint, format and other tests',
      command: `nice -n 5 ${withoutBuild} -t typecheck lint unused format-check test test-tools --exclude=tag:real-clusters --parallel=2`,
    },
  ],
];

const reports = [
  {
    folder: 'test-results/e2e',
    repeat: ({ file }) => `npx playwright test --config e2e --project=journeys ${file}`,
  },
  {
    // nx.json names each report after the folder of its project.
    folder: 'test-results/unit',
    repeat: ({ report, file }) => `npx vitest run --root ${report} ${file}`,
  },
  { folder: 'test-results/tools', repeat: () => 'npm run test:tools' },
];

await runTool(() => runChecks(stages, reports));

#!/usr/bin/env node
// `npm test`: installs what is missing, and runs the quick checks. Nx skips those whose inputs have not changed.
import './lib/check-node.mjs';
import { nx, reports, withoutBuild } from './lib/nx-checks.mjs';
import { runChecks } from './lib/run-checks.mjs';
import { runTool } from './lib/workspace.mjs';

const stages = [
  [{ name: 'Build and format', command: `${nx} -t build format-check --parallel=3` }],
  [
    {
      name: 'The first journey in a browser',
      command: `${withoutBuild} -t e2e`,
      needsBrowser: true,
    },
    {
      name: 'Types, lint and quick tests',
      // The browser and its cluster use the processors for as long as they run, so they should end early.
      command: `nice -n 5 ${withoutBuild} -t typecheck lint unused test test-tools --parallel=3`,
    },
  ],
];

const toolReports = { folder: 'test-results/tools', repeat: () => 'npm run test:tools' };

await runTool(() => runChecks(stages, [...reports, toolReports]));

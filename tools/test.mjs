#!/usr/bin/env node
// `npm test`: installs what is missing, and runs the quick checks. Nx skips those whose inputs have not changed.
import './lib/check-node.mjs';
import { nx, reports, withoutBuild } from './lib/nx-checks.mjs';
import { runChecks } from './lib/run-checks.mjs';
import { runTool } from './lib/workspace.mjs';

const stages = [
  [
    {
      name: 'Build, format and tools',
      command: `${nx} -t build format-check test-tools --parallel=4`,
    },
  ],
  // The browser and its cluster use the processors for as long as they run, so no other check may slow them down.
  [
    {
      name: 'The first journey in a browser',
      command: `${withoutBuild} -t e2e`,
      needsBrowser: true,
    },
  ],
  [
    {
      name: 'Types, lint and quick tests',
      command: `${withoutBuild} -t typecheck lint test --parallel=3`,
    },
  ],
];

const toolReports = { folder: 'test-results/tools', repeat: () => 'npm run test:tools' };

await runTool(() => runChecks(stages, [...reports, toolReports]));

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
    // Nx would start the linter last, and the run would end on one core.
    { name: 'Types and lint', command: `${withoutBuild} -t typecheck lint --parallel=1` },
    { name: 'Quick tests', command: `${withoutBuild} -t test --parallel=2` },
  ],
];

const toolReports = { folder: 'test-results/tools', repeat: () => 'npm run test:tools' };

await runTool(() => runChecks(stages, [...reports, toolReports]));

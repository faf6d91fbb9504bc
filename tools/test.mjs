#!/usr/bin/env node
// `npm test`: installs what is missing, and runs the quick checks. Nx skips those whose inputs have not changed.
import '../apps/cli/bin/check-node.js';
import { runSuite } from './lib/run-suite.mjs';
import { runTool } from './lib/workspace.mjs';

const checks = 'nx run-many -t format-check test-tools lint typecheck test e2e --parallel=3';

await runTool(() => runSuite([checks]));

#!/usr/bin/env node
// Installs missing dependencies, and builds the changed projects.
import '../apps/cli/bin/check-node.js';
import { prepare } from './lib/prepare.mjs';
import { runTool } from './lib/workspace.mjs';

await runTool(prepare);

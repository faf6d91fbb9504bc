#!/usr/bin/env node
// Installs missing dependencies, and builds the changed projects.
import './lib/check-node.mjs';
import { prepare } from './lib/prepare.mjs';
import { runTool } from './lib/workspace.mjs';

await runTool(prepare);

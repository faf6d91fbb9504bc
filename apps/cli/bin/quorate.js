#!/usr/bin/env node
// npm links this file at installation, when the program is not built yet. So it is not itself a build output.
import './check-node.js';

// A static import would be parsed before the check runs, and may have syntax that is too new.
await import('../dist/main.js');

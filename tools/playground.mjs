#!/usr/bin/env node
// `npm run playground`: builds the playground if necessary and serves its static files on this machine.
import '../apps/cli/bin/check-node.js';
import { join } from 'node:path';
import { prepare } from './lib/prepare.mjs';
import { root, runTool, say } from './lib/workspace.mjs';

await runTool(async () => {
  await prepare();
  const { preview } = await import('vite');
  const server = await preview({
    root: join(root, 'apps', 'playground'),
    preview: { host: '127.0.0.1', port: 8090 },
  });
  say(`The playground: ${server.resolvedUrls.local[0]} (Ctrl-C ends it)`);
  return new Promise(() => undefined);
});

#!/usr/bin/env node
// `npm run dev`: a local cluster as with `npm start`, and the dashboard from its sources, with hot reload.
import '../apps/cli/bin/check-node.js';
import { join } from 'node:path';
import { prepare } from './lib/prepare.mjs';
import { optionsOf, supervise } from './lib/supervise.mjs';
import { root, runTool, say } from './lib/workspace.mjs';

const args = process.argv.slice(2);

await runTool(async () => {
  await prepare();
  const { port } = await optionsOf(args);
  const page = await serveSources(`http://127.0.0.1:${port}`);
  say(`The dashboard with hot reload: ${page.resolvedUrls.local[0]}`);
  say('The nodes do not reload. For a node that does, run `npx nx serve node` instead.');
  try {
    return await supervise(args);
  } finally {
    await page.close();
  }
});

/** Serves the dashboard's sources. Proxied requests keep Host and Origin, so that the supervisor's origin guard checks them. */
async function serveSources(supervisor) {
  const { createServer } = await import('vite');
  const toSupervisor = { target: supervisor };
  const server = await createServer({
    root: join(root, 'apps', 'dashboard'),
    clearScreen: false,
    server: {
      proxy: {
        '/api': toSupervisor,
        '/login': toSupervisor,
        '/playground': toSupervisor,
        '/nodes': { ...toSupervisor, ws: true },
        '/socket.io': { ...toSupervisor, ws: true },
      },
    },
  });
  return server.listen();
}

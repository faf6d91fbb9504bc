import { fileURLToPath } from 'node:url';
import { defineConfig } from 'vitest/config';
import { sharedTestOptions } from '../../tools/vitest/shared.js';

const builtServer = fileURLToPath(new URL('../node/dist/server.js', import.meta.url));

export default defineConfig({
  test: {
    ...sharedTestOptions,
    // The nodes in these tests use the built server, which loads much faster than its source.
    alias: { '../src/server.js': builtServer },
    server: { deps: { external: [/\/(libs|apps)\/[^/]+\/dist\//] } },
  },
});

import { fileURLToPath } from 'node:url';
import { sharedTestOptions } from '@quorate/test-kit/vitest';
import { defineConfig } from 'vitest/config';

export default defineConfig({
  test: {
    ...sharedTestOptions,
    // The hosted nodes of these tests run the server's source.
    alias: { '@quorate/node/server': fileURLToPath(new URL('src/server.ts', import.meta.url)) },
    // These tests mostly wait. With one worker, they would still run when all other projects have ended.
    maxWorkers: 2,
    // Long enough for a busy machine: only a test that hangs reaches it.
    testTimeout: 300_000,
    hookTimeout: 300_000,
  },
});

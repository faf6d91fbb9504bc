import { defineConfig } from 'vitest/config';
import { sharedTestOptions } from '../../tools/vitest/shared.js';

export default defineConfig({
  test: {
    ...sharedTestOptions,
    // These tests mostly wait. With one worker, they would still run when all other projects have ended.
    maxWorkers: 2,
    // Long enough for a busy machine: only a test that hangs reaches it.
    testTimeout: 300_000,
    hookTimeout: 300_000,
  },
});

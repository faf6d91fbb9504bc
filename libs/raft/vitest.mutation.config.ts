import { sharedTestOptions } from '@quorate/test-kit/vitest';
import { defineConfig } from 'vitest/config';

/** The tests that `npm run test:mutation` runs for each mutant: those that need no timer, socket or log store. */
export default defineConfig({
  test: {
    ...sharedTestOptions,
    include: ['src/core/*.test.ts', 'test/{paper,golden}/*.test.ts'],
    // Stryker starts a worker for each mutant, so only the tests that use fast-check should load it.
    setupFiles: [],
  },
});

import { defineConfig } from 'vitest/config';

/** docs/operations/deploy.md says what these tests need. */
export default defineConfig({
  test: {
    include: ['test/*.long.test.ts'],
    globalSetup: 'test/hosts/setup.ts',
    testTimeout: 600_000,
    hookTimeout: 600_000,
  },
});

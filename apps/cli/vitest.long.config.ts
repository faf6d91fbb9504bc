import { defineConfig } from 'vitest/config';

/** Tests that take long, such as the installation from a git URL: `npm run test:long`. */
export default defineConfig({
  test: {
    deps: { interopDefault: false },
    include: ['test/**/*.long.test.ts'],
    testTimeout: 600_000,
    hookTimeout: 600_000,
  },
});

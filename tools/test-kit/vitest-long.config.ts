import { defineConfig } from 'vitest/config';

/** For the files `*.long.test.ts`, which take minutes: `npm run test:long`. */
export default defineConfig({
  test: {
    deps: { interopDefault: false },
    include: ['{src,test}/**/*.long.test.ts'],
    env: { NODE_PROGRAM: 'split/main.js' },
    testTimeout: 600_000,
    hookTimeout: 600_000,
    // Print progress messages immediately and without the name of the test.
    disableConsoleIntercept: true,
    reporters: ['verbose'],
  },
});

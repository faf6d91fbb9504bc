// JavaScript, because Node.js itself loads the packages that a configuration imports.
import { fileURLToPath } from 'node:url';
import { configDefaults } from 'vitest/config';

/** `npm test` sets TESTS to `quick`, and `npm run test:all` to `slow`. Without that variable, both kinds run. */
const filesToSkip = {
  quick: ['**/*.slow.test.ts'],
  slow: ['**/!(*.slow).test.ts'],
};

export const sharedTestOptions = {
  exclude: [
    ...configDefaults.exclude,
    '**/*.long.test.ts',
    ...(filesToSkip[process.env.TESTS ?? ''] ?? []),
  ],
  // Long enough for a busy machine: only a test that hangs reaches it. A wait of the test kit gives up earlier, and says why.
  testTimeout: 120_000,
  hookTimeout: 120_000,
  // Nx runs the tests of several projects at the same time, so one worker each uses all cores.
  maxWorkers: 1,
  // A worker keeps its modules for all its files: loading and optimizing them takes longer than most tests.
  isolate: false,
  // Imports CommonJS packages as Node.js does, so that tests run the same code as users.
  deps: { interopDefault: false },
  // Built projects need no transformation.
  server: { deps: { external: [/\/(apps|libs|libs\/addons)\/[^/]+\/dist\//] } },
  setupFiles: [fileURLToPath(new URL('properties.ts', import.meta.url))],
};

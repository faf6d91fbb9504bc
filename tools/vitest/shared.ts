import { fileURLToPath } from 'node:url';

/** Options for the tests of all projects. */
export const sharedTestOptions = {
  // Long enough for a busy machine: only a test that hangs reaches it. A wait of the test kit gives up earlier, and says why.
  testTimeout: 120_000,
  hookTimeout: 120_000,
  // Nx runs the tests of several projects at the same time, so one worker each uses all cores.
  maxWorkers: 1,
  // A worker keeps its modules for all its files: loading and optimizing them takes longer than most tests.
  isolate: false,
  // Imports CommonJS packages as Node.js does, so that tests run the same code as users.
  deps: { interopDefault: false },
  // The built libraries need no transformation.
  server: { deps: { external: [/\/libs\/[^/]+\/dist\//] } },
  setupFiles: [fileURLToPath(new URL('properties.ts', import.meta.url))],
};

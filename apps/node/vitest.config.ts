import { configDefaults, defineConfig } from 'vitest/config';

export default defineConfig({
  test: {
    exclude: [...configDefaults.exclude, '**/*.long.test.ts'],
    // Import CommonJS packages like Node.js does, so that tests run the same code as users.
    deps: { interopDefault: false },
    // The built libraries need no transformation.
    server: { deps: { external: [/\/libs\/[^/]+\/dist\//] } },
    // A worker keeps its modules for all its files: loading and optimizing them takes longer than most tests.
    isolate: false,
    // These tests mostly wait. With one worker, they would still run when all other projects have ended.
    maxWorkers: 2,
    // Long enough for a busy machine: only a test that hangs reaches it.
    testTimeout: 300_000,
    hookTimeout: 300_000,
  },
});

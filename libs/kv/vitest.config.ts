import { configDefaults, defineConfig } from 'vitest/config';
import { sharedTestOptions } from '../../tools/vitest/shared.js';

export default defineConfig({
  test: {
    ...sharedTestOptions,
    isolate: false,
    execArgv: ['--expose-gc'],
    exclude: [...configDefaults.exclude, '**/*.long.test.ts'],
    // Import CommonJS packages like Node.js does, so that tests run the same code as users.
    deps: { interopDefault: false },
    // The built libraries need no transformation.
    server: { deps: { external: [/\/libs\/[^/]+\/dist\//] } },
  },
});

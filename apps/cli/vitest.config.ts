import { configDefaults, defineConfig } from 'vitest/config';
import { sharedTestOptions } from '../../tools/vitest/shared.js';

export default defineConfig({
  test: {
    ...sharedTestOptions,
    isolate: false,
    // Imports CommonJS as Node.js does, which the store relies on.
    deps: { interopDefault: false },
    // The built libraries need no transformation.
    server: { deps: { external: [/\/libs\/[^/]+\/dist\//] } },
    exclude: [...configDefaults.exclude, '**/*.long.test.ts'],
  },
});

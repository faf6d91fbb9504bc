import { defineConfig } from 'vitest/config';
import { sharedTestOptions } from '../../tools/vitest/shared.js';

export default defineConfig({
  test: {
    ...sharedTestOptions,
    // The built libraries need no transformation.
    server: { deps: { external: [/\/libs\/[^/]+\/dist\//] } },
  },
});

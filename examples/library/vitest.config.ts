import { defineConfig } from 'vitest/config';
import { sharedTestOptions } from '../../tools/vitest/shared.js';

export default defineConfig({
  test: {
    // Both test files share one process, so the library is loaded once. It is built JavaScript, which Vite
    // need not transform.
    ...sharedTestOptions,
    isolate: false,
    server: { deps: { external: [/\/libs\/[^/]+\/dist\//] } },
  },
});

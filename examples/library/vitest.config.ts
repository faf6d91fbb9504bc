import { defineConfig } from 'vitest/config';
import { sharedTestOptions } from '../../tools/vitest/shared.js';

export default defineConfig({
  test: {
    // The test files share one process, so the library is loaded once. It is built JavaScript, which Vite
    // need not transform.
    ...sharedTestOptions,
    isolate: false,
    // The examples import the package, as an application does. Here its entries are workspaces.
    alias: { quorate: '@quorate' },
    server: { deps: { external: [/\/libs\/[^/]+\/dist\//] } },
  },
});

import { defineConfig } from 'vitest/config';
import { sharedTestOptions } from '../../tools/vitest/shared.js';

export default defineConfig({
  test: {
    ...sharedTestOptions,
    // The examples import the package, as an application does. Here its entries are workspaces.
    alias: { quorate: '@quorate' },
  },
});

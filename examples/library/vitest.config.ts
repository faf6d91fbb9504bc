import { sharedTestOptions } from '@quorate/test-kit/vitest';
import { defineConfig } from 'vitest/config';

export default defineConfig({
  test: {
    ...sharedTestOptions,
    // The examples import the package, as an application does. Here its entries are workspaces.
    alias: { quorate: '@quorate' },
  },
});

import { svelte } from '@sveltejs/vite-plugin-svelte';
import { defineConfig } from 'vitest/config';
import { sharedTestOptions } from '../../vitest.shared.js';

export default defineConfig({
  plugins: [svelte()],
  // The page works from any folder of any server.
  base: './',
  build: {
    target: 'es2023',
    // All modules of the first page in one file, because many small ones are larger when compressed.
    rolldownOptions: {
      output: { codeSplitting: { groups: [{ name: 'first', tags: ['$initial'] }] } },
    },
  },
  worker: { format: 'es' },
  test: {
    ...sharedTestOptions,
    isolate: false,
    // Import CommonJS packages like Node.js does.
    deps: { interopDefault: false },
    // The built libraries need no transformation.
    server: { deps: { external: [/\/libs\/[^/]+\/dist\//] } },
  },
});

import { sharedTestOptions } from '@quorate/test-kit/vitest';
import { defineConfig } from 'vitest/config';

/** This test measures the heap, so it runs in its own process. */
const alone = ['src/named/costs.slow.test.ts'];

/** Many slow tests wait for timeouts of real nodes. */
const options = { ...sharedTestOptions, maxWorkers: process.env.TESTS === 'quick' ? 1 : 2 };

export default defineConfig({
  test: {
    projects: [
      { test: { ...options, name: 'shared process', exclude: [...options.exclude, ...alone] } },
      { test: { ...options, name: 'own process', execArgv: ['--expose-gc'], include: alone } },
    ],
  },
});

import { sharedTestOptions } from '@quorate/test-kit/vitest';
import { defineConfig } from 'vitest/config';

export default defineConfig({
  test: {
    ...sharedTestOptions,
    include: ['src/**/*.test.ts'],
    // A run creates many short-lived objects. With a larger young generation, fewer of them are copied.
    execArgv: ['--max-semi-space-size=64'],
  },
});

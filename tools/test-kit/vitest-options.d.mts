import type { TestUserConfig } from 'vitest/config';

/** Options for the tests of all projects. */
export const sharedTestOptions: Omit<TestUserConfig, 'setupFiles'> & {
  exclude: string[];
  setupFiles: string[];
};

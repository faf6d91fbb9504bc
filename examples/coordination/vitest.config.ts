import { sharedTestOptions } from '@quorate/test-kit/vitest';
import { defineConfig } from 'vitest/config';

// The examples import the package, as an application does. Here its entries are workspaces.
export default defineConfig({ test: { ...sharedTestOptions, alias: { quorate: '@quorate' } } });

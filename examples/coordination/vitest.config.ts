import { defineConfig } from 'vitest/config';
import { sharedTestOptions } from '../../tools/vitest/shared.js';

// The examples import the package, as an application does. Here its entries are workspaces.
export default defineConfig({ test: { ...sharedTestOptions, alias: { quorate: '@quorate' } } });

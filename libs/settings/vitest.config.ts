import { sharedTestOptions } from '@quorate/test-kit/vitest';
import { defineConfig } from 'vitest/config';

export default defineConfig({ test: sharedTestOptions });

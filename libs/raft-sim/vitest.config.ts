import { defineConfig } from 'vitest/config';
import { letOthersGoFirst } from '../../tools/vitest/shared.js';

letOthersGoFirst();

export default defineConfig({
  test: {
    include: ['src/**/*.test.ts'],
    // The tests share no state that they change. One process for all of them needs a third less processor time than one
    // for each processor, because V8 optimizes the library only once.
    isolate: false,
    maxWorkers: 1,
    // A run creates many short-lived objects. With a larger young generation, fewer of them are copied.
    execArgv: ['--max-semi-space-size=64'],
    // A run is one long computation, and slow on a busy machine.
    testTimeout: 120_000,
    // The built libraries need no transformation.
    server: { deps: { external: [/\/libs\/[^/]+\/dist\//] } },
  },
});

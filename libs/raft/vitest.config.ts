import { configDefaults, defineConfig } from 'vitest/config';
import { sharedTestOptions } from '../../tools/vitest/shared.js';

/** These tests count the timers, sockets or memory of the process. So they run separately, and must leave nothing running. */
const counting = [
  'src/node/{driver,calls/calls,calls/calls.open-calls,watching/feed}.test.ts',
  'src/replica/sessions/session.test.ts',
  'src/node/{snapshots/snapshot-taker,effects/log-writer.stall-watch}.test.ts',
  'src/typed/named/costs.test.ts',
  'src/transport/tcp-transport.test.ts',
];
/** These tests replace modules. So each file runs in its own process. */
const alone = ['src/transport/versions.test.ts'];

/** Many tests wait for timeouts of real nodes. */
const options = { ...sharedTestOptions, maxWorkers: 2 };

export default defineConfig({
  test: {
    projects: [
      {
        test: {
          ...options,
          name: 'shared process',
          exclude: [...configDefaults.exclude, ...counting, ...alone],
        },
      },
      {
        test: {
          ...options,
          name: 'counting',
          execArgv: ['--expose-gc'],
          include: counting,
        },
      },
      {
        test: {
          ...options,
          name: 'own process',
          isolate: true,
          include: alone,
        },
      },
    ],
  },
});

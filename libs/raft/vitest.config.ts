import { sharedTestOptions } from '@quorate/test-kit/vitest';
import { defineConfig } from 'vitest/config';

/** These tests count the timers of the process. So they run separately, and must not leave timers behind. */
const countingTimers = [
  'src/driver/{driver,calls/calls,observability/feed}.test.ts',
  'src/node/sessions/session.test.ts',
  'src/driver/{snapshots/snapshot-taker,effects/log-writer.stall-watch}.test.ts',
];
/** These tests replace modules or measure the whole process. So each file runs in its own process. */
const alone = [
  'src/driver/calls/calls.open-calls.test.ts',
  'src/transport/{frame,tcp-transport,versions}.test.ts',
];

/** Many slow tests wait for timeouts of real nodes. */
const options = { ...sharedTestOptions, maxWorkers: process.env.TESTS === 'quick' ? 1 : 2 };

export default defineConfig({
  test: {
    projects: [
      {
        test: {
          ...options,
          name: 'shared process',
          exclude: [...sharedTestOptions.exclude, ...countingTimers, ...alone],
        },
      },
      {
        test: {
          ...options,
          name: 'timers',
          include: countingTimers,
        },
      },
      {
        test: {
          ...options,
          name: 'own process',
          isolate: true,
          execArgv: ['--expose-gc'],
          include: alone,
        },
      },
    ],
  },
});

import { expectNone } from '@quorate/test-kit/clusters/disturbed-apps';
import { faults } from '@quorate/test-kit/clusters/leader-faults';
import { test } from 'vitest';
import { Application, lockDuration } from './test/application.js';

test('BullMQ completes each job once and stalls none, through a failover and an outage that outlasts the locks', async () => {
  const application = await Application.start();
  await application.failOver(faults['kill the leader']!);
  await application.killNodesFor(lockDuration + 1000);
  await application.finishAndCheck();
  expectNone(application.reports.stalls());
}, 300_000);

import { setTimeout as sleep } from 'node:timers/promises';
import { Cron, Interval, ScheduleModule } from '@nestjs/schedule';
import { expect, onTestFinished, test, vi } from 'vitest';
import { OncePerCluster, RaftModule } from '../index.js';
import { members, start } from '../test/application.js';

class Jobs {
  @Cron('0 * * * *', { disabled: true, timeZone: 'Asia/Kolkata' })
  otherZone() {
    return 'ran';
  }

  @Cron('0 * * * *', { disabled: true, timeZone: 'UTC' })
  @OncePerCluster()
  above() {
    return Promise.resolve('ran');
  }

  @OncePerCluster()
  @Cron('0 * * * *', { disabled: true, timeZone: 'UTC', name: 'below' })
  below() {
    return Promise.resolve('ran');
  }

  @Interval(3_600_000)
  @OncePerCluster()
  interval() {
    return Promise.resolve('ran');
  }
}

test.each(['above', 'below', 'interval'] as const)(
  'one replica runs each period, however late the other fires: %s',
  async (method) => {
    const replicas: Jobs[] = [];
    for (const options of members('a', 'b')) {
      const { app } = await start({
        imports: [ScheduleModule.forRoot(), RaftModule.forRoot(options)],
        providers: [Jobs],
      });
      replicas.push(app.get(Jobs));
    }
    onTestFinished(() => void vi.useRealTimers());
    const fire = (replica: number, time: string) => {
      vi.setSystemTime(`2030-01-01T${time}Z`);
      return replicas[replica]![method]();
    };
    expect(await fire(0, '10:00:00')).toBe('ran');
    expect(await fire(1, '10:00:07')).toBeUndefined();
    expect(await fire(1, '11:00:00')).toBe('ran');
    expect(await fire(0, '10:59:59')).toBeUndefined();
    expect(await fire(0, '11:00:01')).toBeUndefined();
  },
);

test('a shutdown waits for a run that the scheduler has started', async () => {
  const steps: string[] = [];
  class Slow {
    @Cron('* * * * * *')
    @OncePerCluster()
    async run() {
      steps.push('begin');
      steps.push(await sleep(200, 'end'));
    }
  }
  const { close } = await start({
    imports: [RaftModule.forTest(), ScheduleModule.forRoot()],
    providers: [Slow],
  });
  await vi.waitUntil(() => steps.length > 0, 30_000);
  await close();
  expect(steps.at(-1)).toBe('end');
});

test('a job without a schedule, or without RaftModule, is an error', async () => {
  class Unscheduled {
    @OncePerCluster()
    run() {
      return 'ran';
    }
  }
  await expect(
    start({ imports: [RaftModule.forTest()], providers: [Unscheduled] }),
  ).rejects.toThrow('needs @Cron');
  await expect(new Jobs().above()).rejects.toThrow('Import RaftModule');
});

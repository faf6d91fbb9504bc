import { setTimeout as sleep } from 'node:timers/promises';
import type { INestApplication, Type } from '@nestjs/common';
import { Cron, Interval, ScheduleModule, SchedulerRegistry } from '@nestjs/schedule';
import { expect, onTestFinished, test, vi } from 'vitest';
import { OncePerCluster, RaftModule, RaftService, Replicated } from '../index.js';
import { Counter, members, start } from '../test/application.js';

class Jobs {
  @Cron('0 * * * *', { disabled: true, timeZone: 'Asia/Kolkata' })
  otherZone() {
    return 'ran';
  }

  @Cron('0 * * * *', { disabled: true, timeZone: 'UTC' })
  @OncePerCluster('above')
  above() {
    return Promise.resolve('ran');
  }

  @OncePerCluster('below')
  @Cron('0 * * * *', { disabled: true, timeZone: 'UTC', name: 'below' })
  below() {
    return Promise.resolve('ran');
  }

  @Interval(3_600_000)
  @OncePerCluster('interval')
  interval() {
    return Promise.resolve('ran');
  }
}

/** One replica of a cluster for each class. */
async function replicasOf<T extends object>(classes: readonly Type<T>[], hasScheduler = true) {
  const all = members(...classes.map((_, i) => `n${i}`));
  const replicas = [];
  for (const [i, jobs] of classes.entries()) {
    const { app, close } = await start({
      imports: [...(hasScheduler ? [ScheduleModule.forRoot()] : []), RaftModule.forRoot(all[i])],
      providers: [jobs],
    });
    replicas.push({ jobs: app.get<T>(jobs), node: app.get(RaftService).node, close });
  }
  return replicas;
}

/** Calls a job as its timer would. A time without a date is on the first day of 2030. */
function at<T>(time: string, call: () => T): T {
  onTestFinished(() => void vi.useRealTimers());
  vi.setSystemTime(time.includes('T') ? `${time}Z` : `2030-01-01T${time}Z`);
  return call();
}

/** A class with the job `job`. Its timer does not run. */
function withCron(cronTime: string, options = {}, work = (): unknown => 'ran') {
  class Scheduled {
    @Cron(cronTime, { disabled: true, timeZone: 'UTC', ...options })
    @OncePerCluster('job')
    run() {
      return Promise.resolve(work());
    }
  }
  return Scheduled;
}

test.each(['above', 'below', 'interval'] as const)(
  'one replica runs each period, however late the other fires: %s',
  async (method) => {
    const replicas = await replicasOf([Jobs, Jobs]);
    const fire = (replica: number, time: string) =>
      at(time, () => replicas[replica]!.jobs[method]());
    expect(await fire(0, '10:00:00')).toBe('ran');
    expect(await fire(1, '10:00:07')).toBeUndefined();
    expect(await fire(1, '11:00:00')).toBe('ran');
    expect(await fire(0, '10:59:59')).toBeUndefined();
    expect(await fire(0, '11:00:01')).toBeUndefined();
  },
);

test('while a release changes a schedule, each scheduled time runs once', async () => {
  const [older, newer] = await replicasOf([withCron('0 * * * *'), withCron('*/30 * * * *')]);
  expect(await at('10:00:00', () => older!.jobs.run())).toBe('ran');
  expect(await at('10:00:00', () => newer!.jobs.run())).toBeUndefined();
  expect(await at('10:30:00', () => newer!.jobs.run())).toBe('ran');
  expect(await at('11:00:00', () => newer!.jobs.run())).toBe('ran');
  expect(await at('11:00:00', () => older!.jobs.run())).toBeUndefined();
});

test.each([
  ['* * * * * *', {}, '10:00:05.999', '2030-01-01T10:00:05'],
  ['* * 9 * * *', {}, '23:00:00', '2030-01-01T09:59:59'],
  ['0 0 29 2 *', {}, '10:00:00', '2028-02-29T00:00:00'],
  ['0 9 * * *', { timeZone: 'Asia/Kolkata' }, '03:30:02', '2030-01-01T03:30:00'],
  ['0 9 * * *', { timeZone: undefined, utcOffset: 120 }, '06:00:00', '2029-12-31T07:00:00'],
  ['0 * * * *', { timeZone: 'Europe/Berlin' }, '2030-03-31T01:00:09', '2030-03-31T01:00:00'],
  ['0 * * * *', { timeZone: 'Europe/Berlin' }, '2030-10-27T00:00:09', '2030-10-27T00:00:00'],
])('the schedule %s with %j, called at %s, claims the run of %s', async (cron, zone, now, due) => {
  const [replica] = await replicasOf([withCron(cron, zone)]);
  const claim = vi.spyOn(replica!.node, 'oncePerPeriod').mockResolvedValue(undefined);
  await at(now, () => replica!.jobs.run());
  expect(claim.mock.calls[0]?.[0].start).toBe(Date.parse(`${due}Z`));
});

test('with waitForCompletion, no replica begins a run while another one is in its run', async () => {
  const ends: ((result: string) => void)[] = [];
  const options = { waitForCompletion: true };
  const slow = withCron('0 * * * *', options, () => new Promise((end) => ends.push(end)));
  const [one, other] = await replicasOf([slow, withCron('0 * * * *', options)]);
  await one!.node.barrier({ timeoutMs: 30_000 });
  const first = at('10:00:00', () => one!.jobs.run());
  await vi.waitUntil(() => ends.length > 0, 30_000);
  expect(await at('11:00:00', () => other!.jobs.run())).toBeUndefined();
  ends[0]!('ended');
  expect(await first).toBe('ended');
  expect(await at('12:00:00', () => other!.jobs.run())).toBe('ran');
});

test('a replica that is stopping leaves a run to the others', async () => {
  const results: unknown[] = [];
  class Stopping extends withCron('0 * * * *') {
    async beforeApplicationShutdown() {
      results.push(await at('10:00:00', () => this.run()));
      results.push(await at('10:00:00', () => other!.jobs.run()));
    }
  }
  const [stopping, other] = await replicasOf([Stopping, withCron('0 * * * *')]);
  await stopping!.close();
  expect(results).toEqual([undefined, 'ran']);
});

test('a replica whose program a migration has stopped leaves a run to the others', async () => {
  const migrations = { 1: { migrate: () => undefined, stopsOlderPrograms: true } };
  const Newer = Replicated({ n: 0 }, { next: (state) => ++state.n }, { migrations });
  const [Job, all] = [withCron('0 * * * *'), members('a', 'b')];
  const [older, newer] = await Promise.all(
    [Counter, Newer].map((state, i) => {
      const imports = [ScheduleModule.forRoot(), RaftModule.forRoot({ state, ...all[i] })];
      return start({ imports, providers: [Job] });
    }),
  );
  await newer!.app.get(Newer).next();
  await older!.app.get(RaftService).node.barrier();
  const runAt = ({ app }: { app: INestApplication }) => at('10:00:00', () => app.get(Job).run());
  await expect(runAt(older!)).rejects.toMatchObject({ code: 'older-program' });
  expect(await runAt(newer!)).toBe('ran');
});

test('without a scheduler, a single node runs each call, and a cluster runs no period twice', async () => {
  const [alone] = await replicasOf([Jobs], false);
  expect([await alone!.jobs.above(), await alone!.jobs.above()]).toEqual(['ran', 'ran']);
  const [one, other] = await replicasOf([Jobs, Jobs], false);
  await expect(one!.jobs.above()).rejects.toThrow('Import ScheduleModule');
  expect(await at('10:00:00', () => one!.jobs.interval())).toBe('ran');
  expect(await at('10:00:00', () => other!.jobs.interval())).toBeUndefined();
});

test('the scheduler is found after a bundler has renamed its class', async () => {
  const { name } = SchedulerRegistry;
  Object.defineProperty(SchedulerRegistry, 'name', { value: 'e' });
  onTestFinished(() => void Object.defineProperty(SchedulerRegistry, 'name', { value: name }));
  const [replica] = await replicasOf([Jobs]);
  expect(await at('10:00:00', () => replica!.jobs.above())).toBe('ran');
  expect(await at('10:00:00', () => replica!.jobs.above())).toBeUndefined();
});

test('a job that fires before the scheduler has registered it still runs', async () => {
  const work = vi.fn();
  await replicasOf([withCron('0 * * * *', { runOnInit: true }, work)]);
  await vi.waitUntil(() => work.mock.calls.length > 0, 30_000);
});

test('a shutdown waits for a run that the scheduler has started', async () => {
  const steps: string[] = [];
  class Slow {
    @Cron('* * * * * *')
    @OncePerCluster('job')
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

test('with waitForCompletion, a pending claim delays a shutdown for at most drainMs', async () => {
  const { app, close } = await start({
    imports: [RaftModule.forRoot({ ...members('a')[0], drainMs: 0 }), ScheduleModule.forRoot()],
    providers: [withCron('* * * * * *', { disabled: false, waitForCompletion: true })],
  });
  const claim = vi.spyOn(app.get(RaftService).node, 'oncePerPeriod');
  claim.mockReturnValue(new Promise(() => undefined));
  await vi.waitUntil(() => claim.mock.calls.length > 0, 30_000);
  await expect(close()).resolves.toBeUndefined();
});

test('with waitForCompletion, a caller gets the result of a run that a shutdown has found running', async () => {
  const work = Promise.withResolvers<string>();
  const begin = vi.fn(() => work.promise);
  class Stopping extends withCron('0 * * * *', { waitForCompletion: true }, begin) {
    beforeApplicationShutdown = () => work.resolve('ended');
  }
  const [replica] = await replicasOf([Stopping]);
  const run = replica!.jobs.run();
  await vi.waitUntil(() => begin.mock.calls.length > 0, 30_000);
  await replica!.close();
  expect(await run).toBe('ended');
});

test('a job without a schedule, or without RaftModule, is an error', async () => {
  class Unscheduled {
    @OncePerCluster('job')
    run() {
      return 'ran';
    }
  }
  await expect(
    start({ imports: [RaftModule.forTest()], providers: [Unscheduled] }),
  ).rejects.toThrow('needs @Cron');
  await expect(new Jobs().above()).rejects.toThrow('Import RaftModule');
});

import { Inject, Injectable, type Type } from '@nestjs/common';
import { Cron, Interval, ScheduleModule, SchedulerRegistry, Timeout } from '@nestjs/schedule';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { OncePerCluster, RaftModule, RaftService } from '../index.js';
import { start } from '../test/application.js';

const minuteMs = 60_000;
const hourMs = 60 * minuteMs;
const noon = Date.parse('2030-01-01T12:00Z');
const off = { disabled: true, timeZone: 'UTC' };

/** A class whose method `run` has these decorators, from the top down, and `@OncePerCluster`. */
function jobWith(...decorators: MethodDecorator[]) {
  const all: MethodDecorator = (...method) => {
    for (const decorate of decorators.toReversed()) decorate(...method);
  };
  class Job {
    @all
    @OncePerCluster('job')
    run() {
      return Promise.resolve();
    }
  }
  return Job;
}

async function startWith(Job: ReturnType<typeof jobWith>, ...others: Type[]) {
  const logger = { log: vi.fn(), warn: vi.fn(), error: vi.fn() };
  const imports = [RaftModule.forTest(), ScheduleModule.forRoot()];
  const { app } = await start({ imports, providers: [Job, ...others] }, logger);
  const claim = vi.spyOn(app.get(RaftService).node, 'oncePerPeriod').mockResolvedValue(undefined);
  onTestFinished(() => void vi.useRealTimers());
  /** Calls the job as its timer would, and returns the start of the period that it claims. */
  const claimAt = async (time: number) => {
    claim.mockClear();
    vi.setSystemTime(time);
    await app.get(Job).run();
    return claim.mock.lastCall?.[0].start;
  };
  return { claimAt, registry: app.get(SchedulerRegistry), errors: logger.error.mock.calls };
}

describe('a job claims the period of the schedule that really runs', () => {
  const [hourly, daily] = [Cron('0 * * * *', off), Interval(24 * hourMs)];

  test.each([
    ['@Cron above @Interval', [hourly, daily], noon],
    ['@Interval above @Cron', [daily, hourly], noon - 12 * hourMs],
    ['an empty time zone', [Cron('0 * * * *', { ...off, timeZone: '' })], noon],
    ['a date', [Cron(new Date(noon), off)], noon],
  ])('with %s', async (_, decorators, due) => {
    const { claimAt } = await startWith(jobWith(...decorators));
    expect(await claimAt(noon + 5)).toBe(due);
  });

  test.each([
    ['0 0 1 1 *', '0 * * * *'],
    ['0 0 1 1 *', new Date(noon)],
    [new Date(noon - hourMs), '0 * * * *'],
  ])('after setTime has changed %s to %s', async (before, after) => {
    class Other {
      @Cron(after, { ...off, name: 'other' })
      run() {
        return null;
      }
    }
    const Job = jobWith(Cron(before, { ...off, name: 'job' }));
    const { claimAt, registry } = await startWith(Job, Other);
    registry.getCronJob('job').setTime(registry.getCronJob('other').cronTime);
    expect(await claimAt(noon + 5)).toBe(noon);
  });
});

test('a job does not start if @Timeout hides its schedule', async () => {
  const Job = jobWith(Timeout(hourMs), Interval(hourMs));
  await expect(startWith(Job)).rejects.toThrow('no @Timeout above');
});

describe('a named interval', () => {
  const replace = (registry: SchedulerRegistry, name = 'poll') => {
    registry.deleteInterval('poll');
    registry.addInterval(name, setInterval(vi.fn(), minuteMs));
  };
  const error = [expect.stringMatching(/'poll' was replaced.*3600000 ms.*setTime/)];

  test.each(['poll', 'faster'])('logs one error after it is replaced by %s', async (name) => {
    const { claimAt, registry, errors } = await startWith(jobWith(Interval('poll', hourMs)));
    await claimAt(noon);
    expect(errors).toEqual([]);
    replace(registry, name);
    expect([await claimAt(noon + 1), await claimAt(noon + 2)]).toEqual([noon, noon]);
    expect(errors.map(([text]): unknown => text)).toEqual(error);
  });

  test('logs the error if a startup hook has replaced it', async () => {
    @Injectable()
    class Early {
      constructor(@Inject(SchedulerRegistry) private readonly registry: SchedulerRegistry) {}

      onApplicationBootstrap() {
        replace(this.registry);
      }
    }
    const { claimAt, errors } = await startWith(jobWith(Interval('poll', hourMs)), Early);
    await claimAt(noon);
    expect(errors.map(([text]): unknown => text)).toEqual(error);
  });
});

describe('when the clocks go back, also if a replica starts in the repeated hour', () => {
  /** The claim of each firing around the shift, and the runs that a new replica adds. */
  async function around(shift: string, expression: string, timeZone: string) {
    const Job = jobWith(Cron(expression, { disabled: true, timeZone, name: 'job' }));
    const { claimAt, registry } = await startWith(Job);
    /** The claims of a replica that starts this many minutes after the shift. */
    const claimsFrom = async (minutes: number) => {
      const claims = [];
      vi.setSystemTime(Date.parse(shift) + minutes * minuteMs);
      for (;;) {
        const due = registry.getCronJob('job').nextDate().toMillis();
        if (due > Date.parse(shift) + 100 * minuteMs) return claims;
        claims.push(await claimAt(due + 3));
      }
    };
    const firings = await claimsFrom(-55);
    const runs = new Set(firings.filter(Boolean));
    const added = new Set((await claimsFrom(5)).filter(Boolean)).difference(runs);
    return { firings, runs, added };
  }

  test.each([
    ['30 2 * * *', 'Europe/Berlin', '2030-10-27T01:00Z', 1],
    ['30 1 * * *', 'America/New_York', '2030-11-03T06:00Z', 1],
    ['45 1 * * *', 'Australia/Lord_Howe', '2030-04-06T15:00Z', 1],
    ['15,45 2 * * *', 'Europe/Berlin', '2030-10-27T01:00Z', 2],
    ['30 3 * * *', 'Europe/Berlin', '2030-10-27T01:00Z', 1],
    ['0 2 * * *', 'America/New_York', '2030-11-03T06:00Z', 1],
  ])('%s in %s repeats no run', async (expression, timeZone, shift, count) => {
    const { runs, added } = await around(shift, expression, timeZone);
    expect([runs.size, added.size]).toEqual([count, 0]);
  });

  // Version 4 of `cron` fires in the repeated hour, and version 3 skips it.
  test('an hourly job runs whenever a running scheduler fires', async () => {
    const hourly = await around('2030-10-27T01:00Z', '30 * * * *', 'Europe/Berlin');
    expect(hourly.firings.length).toBeOneOf([2, 3]);
    expect([hourly.runs.size, hourly.added.size]).toEqual([hourly.firings.length, 0]);
  });
});

test('when the clocks go forward, a daily job in the skipped hour still runs', async () => {
  const options = { disabled: true, timeZone: 'Europe/Berlin', name: 'job' };
  const { claimAt, registry } = await startWith(jobWith(Cron('30 2 * * *', options)));
  vi.setSystemTime('2030-03-31T00:00Z');
  const due = registry.getCronJob('job').nextDate().toMillis();
  expect(await claimAt(due + 3)).toBe(due);
});

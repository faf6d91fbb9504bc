import { hourMs } from '@quorate/test-kit/hours';
import type { FlowJob, JobsOptions, RepeatOptions, WorkerOptions } from 'bullmq';
import type { Situation } from './call.js';
import type { Dice } from './dice.js';
import { deduplicationIds } from './view.js';

type Choices = Pick<Situation, 'dice' | 'uses'>;

/** This time is longer than any sequence of calls lasts. */
export const lockMs = 300 * hourMs;

export const someHours = (dice: Dice): number => dice.pick(1, 1, 2, 3) * hourMs;
export const someDelay = (dice: Dice): number => dice.pick(1500, 4000, hourMs, 2 * hourMs);
export const somePriority = (dice: Dice): number => dice.pick(0, 1, 1, 2, 10, 2 ** 21 - 1);
export const someSchedulerId = (dice: Dice): string => dice.pick('s', 's', 't/ü:1');

export function someValue(dice: Dice): unknown {
  return dice.pick(
    1,
    0,
    '',
    'ü"\n😀',
    null,
    undefined,
    [],
    { a: [dice.below(9)] },
    'x'.repeat(1100),
  );
}

export function someText({ dice, uses }: Choices, plain: string): string {
  return (
    plain + (uses('odd names') ? dice.pick('', '/', '/../a', ' ü😀', '%2F', '"\\', '?#*') : '')
  );
}

function someRetention(dice: Dice) {
  // Quorate removes a job in the background while it is less than a tenth too old. With these ages, no job is.
  const age = dice.pick(5.25, 1800);
  // The limit is never reached. Of the jobs that are too old, Redis would remove the newest, and Quorate the oldest.
  return dice.pick({ count: 0 }, { count: 2 }, { age }, { age, count: 2 }, { age, limit: 100 });
}

export function someWorkerOptions({ dice, uses }: Choices): Partial<WorkerOptions> {
  return {
    lockDuration: lockMs,
    stalledInterval: 1,
    ...dice.someOf({
      name: 'worker',
      maxStalledCount: 0,
      metrics: { maxDataPoints: dice.pick(3, 100) },
    }),
    ...(uses('limits') && dice.someOf({ limiter: { max: dice.pick(1, 4), duration: hourMs } })),
    ...(uses('retention') &&
      dice.someOf({ removeOnComplete: someRetention(dice), removeOnFail: someRetention(dice) }, 3)),
  };
}

/** The options that the template of a scheduler may have too. */
export function someBasicOptions({ dice, uses }: Choices): JobsOptions {
  const retention = () => (dice.oneIn(2) ? dice.pick(true, false, 0, 1, 3) : someRetention(dice));
  const backoff = dice.pick(
    2500,
    { type: 'exponential', delay: 1500 },
    { type: 'fixed', delay: hourMs },
  );
  return {
    ...(uses('priorities') && dice.someOf({ priority: somePriority(dice), lifo: dice.oneIn(2) })),
    ...(uses('retries') && dice.someOf({ attempts: dice.pick(1, 2, 3), backoff })),
    ...(uses('retention') &&
      dice.someOf({ removeOnComplete: retention(), removeOnFail: retention() })),
    ...(uses('details') && dice.someOf({ keepLogs: 2, stackTraceLimit: 1 }, 4)),
  };
}

export function someJob(situation: Situation, more: JobsOptions = {}) {
  const { dice, uses, view, newId } = situation;
  const usedIds = Object.keys(view.jobs).filter((id) => !id.startsWith('repeat:'));
  const isDuplicate = dice.oneIn(15) && usedIds.length > 0;
  const opts: JobsOptions = {
    jobId: isDuplicate ? dice.pick(...usedIds) : someText(situation, newId()),
    ...someBasicOptions(situation),
    ...(uses('delays') && dice.someOf({ delay: someDelay(dice) }, 3)),
    ...more,
  };
  return { name: someText(situation, 'job'), data: someValue(dice), opts };
}

export function someDeduplication(dice: Dice): JobsOptions {
  const modes = {
    ttl: someHours(dice),
    extend: true,
    replace: true,
    reschedule: true,
    keepLastIfActive: true,
  };
  return {
    deduplication: { id: dice.pick(...deduplicationIds), ...dice.someOf(modes, 3) },
    ...dice.someOf({ delay: someDelay(dice) }),
  };
}

export function someFailureOption(dice: Dice): JobsOptions {
  return dice.pick(
    {},
    { failParentOnFailure: true },
    { continueParentOnFailure: true },
    { ignoreDependencyOnFailure: true },
    { removeDependencyOnFailure: true },
  );
}

/** @param widths the number of children on each level */
export function someFlow(
  situation: Situation,
  widths: readonly number[],
  opts: JobsOptions = {},
): FlowJob {
  const { dice, view, views } = situation;
  const [length = 0, ...lower] = widths;
  const someChild = () =>
    someFlow({ ...situation, view: dice.pick(view, ...views) }, lower, someFailureOption(dice));
  return {
    queueName: view.name,
    ...someJob(situation, opts),
    ...(length > 0 && { children: Array.from({ length }, someChild) }),
  };
}

export function someRepetition(dice: Dice): RepeatOptions {
  const rhythm = dice.oneIn(3)
    ? {
        pattern: dice.pick('*/5 * * * * *', '0 * * * *'),
        ...dice.someOf({ tz: 'Asia/Kolkata', immediately: true }, 4),
      }
    : { every: dice.pick(5000, 5000, hourMs) };
  const bounds = {
    offset: dice.pick(0, 300, 2000, 7000),
    limit: dice.pick(1, 3),
    startDate: Date.now() + dice.pick(-hourMs, 3300, hourMs),
    endDate: Date.now() + 3 * hourMs,
  };
  return { ...rhythm, ...dice.someOf(bounds, 4) };
}

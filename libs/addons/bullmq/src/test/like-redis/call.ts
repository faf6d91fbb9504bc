import { Job, type JobState } from 'bullmq';
import type { Dice } from './dice.js';
import type { DrivenQueue } from './driven-queue.js';
import type { SeenJob, View } from './view.js';

/** A sequence uses only some topics, so that its calls often affect each other. */
export const topics = [
  'priorities',
  'delays',
  'retries',
  'deduplication',
  'schedulers',
  'limits',
  'flows',
  'retention',
  'removal',
  'details',
  'odd names',
] as const;
export type Topic = (typeof topics)[number];

/** What the arguments of a call are chosen from. */
export interface Situation {
  readonly dice: Dice;
  readonly uses: (topic: Topic) => boolean;
  /** The queue that gets the call. */
  readonly view: View;
  readonly views: readonly View[];
  readonly newId: () => string;
}

export interface Call {
  readonly jobId?: string;
  readonly args: readonly unknown[];
  run(driven: DrivenQueue): Promise<unknown>;
}

export interface Kind {
  /** How often this kind of call is chosen, compared with the other kinds. */
  readonly weight: number;
  readonly topic: Topic | 'always';
  /** Returns null if there is no job for the call. */
  plan(situation: Situation): Call | null;
}

export function queueCall<const Args extends readonly unknown[]>(
  [topic, weight]: [Kind['topic'], number],
  choose: (situation: Situation) => Args,
  run: (driven: DrivenQueue, ...args: Args) => Promise<unknown>,
): Kind {
  const plan = (situation: Situation): Call => {
    const args = choose(situation);
    return { args, run: (driven) => run(driven, ...structuredClone(args)) };
  };
  return { topic, weight, plan };
}

/** Most of these calls go to a job that suits them. The others go to any job, or to a missing job. */
export function jobCall<const Args extends readonly unknown[]>(
  [topic, weight, suits = () => true]: [Kind['topic'], number, ((job: SeenJob) => boolean)?],
  choose: (situation: Situation, job?: SeenJob) => Args,
  run: (target: { job: Job; id: string; driven: DrivenQueue }, ...args: Args) => Promise<unknown>,
): Kind {
  const plan = (situation: Situation): Call | null => {
    const { dice, view } = situation;
    const jobs = Object.values(view.jobs);
    const candidates = dice.oneIn(12) ? [...jobs, undefined] : jobs.filter(suits);
    if (candidates.length === 0) return null;
    const seen = dice.pick(...candidates);
    const id = seen?.id ?? 'missing';
    const args = choose(situation, seen);
    return {
      jobId: id,
      args,
      async run(driven) {
        const job =
          (await Job.fromId(driven.worker, id)) ?? new Job(driven.worker, 'job', {}, {}, id);
        return run({ job, id, driven }, ...structuredClone(args));
      },
    };
  };
  return { topic, weight, plan };
}

export const noArguments = () => [] as const;

export function isIn(...states: JobState[]): (job: SeenJob) => boolean {
  return (job) => states.includes(job.state);
}

export function isParent({ children }: SeenJob): boolean {
  return Object.values(children ?? {}).some((some) => Object.keys(some ?? {}).length > 0);
}

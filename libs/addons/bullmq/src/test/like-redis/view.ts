import { hoursOf } from '@quorate/test-kit/hours';
import type { Job, JobState } from 'bullmq';
import type { DrivenQueue } from './driven-queue.js';

export const states = [
  'waiting',
  'prioritized',
  'delayed',
  'active',
  'waiting-children',
  'completed',
  'failed',
] as const;
export const deduplicationIds = ['d', 'd/ü:%'] as const;

/** What an application can see of a queue. */
export type View = Awaited<ReturnType<typeof viewOf>>;
export type SeenJob = Awaited<ReturnType<typeof describe>>;

export function viewsOf(queues: DrivenQueue[]): Promise<View[]> {
  // Only sequences with flows have several queues. The others save the time to read children.
  return Promise.all(queues.map((queue) => viewOf(queue, queues.length > 1)));
}

async function viewOf(driven: DrivenQueue, hasFlows: boolean) {
  const { queue } = driven;
  const jobsIn = async (state: JobState) => {
    const jobs = await queue.getJobs(state, 0, -1, true);
    return Promise.all(jobs.map((job) => describe(job, state, hasFlows)));
  };
  const [events, lists, counts, schedulers, holders, meta, limitedMs] = await Promise.all([
    driven.newEvents(),
    Promise.all(states.map(jobsIn)),
    queue.getJobCounts(),
    queue.getJobSchedulers(),
    Promise.all(deduplicationIds.map((id) => queue.getDeduplicationJobId(id))),
    queue.getMeta(),
    queue.getRateLimitTtl(),
  ]);
  const jobs = lists.flat();
  return {
    name: queue.name,
    order: jobs.map(({ state, id }) => `${state} ${id}`),
    jobs: Object.fromEntries(jobs.map((job) => [job.id, job])),
    events,
    counts,
    schedulers,
    holders,
    meta,
    limitedHours: roundTtl(limitedMs),
  };
}

/** A TTL below 1 is a status code, such as -2 for a missing key. */
export function roundTtl(ms: number): number {
  return ms > 0 ? hoursOf(ms) : ms;
}

async function describe(job: Job, state: JobState, hasFlows: boolean) {
  return {
    ...job.toJSON(),
    id: job.id ?? '',
    state,
    children: hasFlows ? await childrenOf(job) : undefined,
  };
}

export async function childrenOf(job: Job, ...pages: Parameters<Job['getDependencies']>) {
  const children = await job.getDependencies(...pages);
  // BullMQ promises no order of children.
  return {
    ...children,
    unprocessed: children.unprocessed?.toSorted(),
    failed: children.failed?.toSorted(),
  };
}

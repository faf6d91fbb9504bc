import type { JobsOptions, RepeatOptions } from 'bullmq';
import { isIn, isParent } from './call.js';
import type { KindName } from './sequence.js';
import { token } from './driven-queue.js';
import { deduplicationIds, type SeenJob, type View } from './view.js';

/** A call, with the queues as they were before it. */
export interface Step {
  readonly kind: KindName;
  readonly args: readonly unknown[];
  readonly job: SeenJob | undefined;
  readonly view: View;
  readonly views: View[];
}

export interface Outcome {
  result?: unknown;
  error?: string;
  code?: unknown;
  views: View[];
}

/** Calls that are not sent, because the stores would differ from then on. */
const excludedCalls: Record<string, (step: Step) => boolean | undefined> = {
  'Redis adds the job that `keepLastIfActive` has kept when any job with that id ends, not only the holder':
    ({ kind, job, view }) => {
      const holder = holderOf(view, job?.deduplicationId);
      return isEnding(kind) && holder !== job && holder && holder.attemptsStarted > 0;
    },
  'Redis promotes due jobs even in a retry that it refuses': ({ kind, args, job, view }) =>
    kind === 'moveToFailed' &&
    (args[1] !== token || job?.state !== 'active') &&
    (job?.opts.attempts ?? 0) > 1 &&
    view.counts.delayed !== 0,
  '`obliterate` on Redis leaves parents that wait for children in another queue': ({
    kind,
    view,
  }) =>
    kind === 'obliterate' &&
    Object.values(view.jobs).some(
      ({ state, children }) =>
        state === 'waiting-children' &&
        children?.unprocessed?.some((key) => !key.startsWith(`bull:${view.name}:`)),
    ),
  'in a paused queue, Redis keeps the waiting job of the scheduler that it replaces': ({
    kind,
    args,
    view,
  }) =>
    kind === 'upsertJobScheduler' &&
    view.meta.paused &&
    jobsOfScheduler(view, args[0]).some(isIn('waiting')),
  'Redis gives the next job of a pattern the id of a promoted job, which then has two states': ({
    kind,
    args,
    view,
  }) => {
    if (kind !== 'upsertJobScheduler' || !(args[1] as RepeatOptions).pattern) return false;
    const times = jobsOfScheduler(view, args[0]).map(({ id }) => Number(id.split(':').at(-1)));
    const next = view.schedulers.find(({ key }) => key === args[0])?.next;
    return times.some((time) => time >= Date.now() && time !== next);
  },
  'Redis lets a job be its own parent': ({ kind, args, job }) =>
    kind === 'addChild' && (args[0] as { opts: JobsOptions }).opts.jobId === job?.id,
  'Redis removes waiting jobs newest first, so it releases several parents in another order': ({
    kind,
    view,
    views,
  }) => {
    const isHere = (key: string) => key.startsWith(`bull:${view.name}:`);
    const others = views.flatMap((other) => (other === view ? [] : Object.values(other.jobs)));
    const parents = others.filter(isIn('waiting-children'));
    return (
      removesMany(kind) &&
      parents.filter(({ children }) => children?.unprocessed?.every(isHere)).length > 1
    );
  },
};

/** Details that are removed from both outcomes. */
const ignoredDetails: Record<string, (step: Step, outcome: Outcome) => void> = {
  'Quorate has passed the events of `obliterate` to its readers before it removes them': (
    { kind, view },
    { views, error },
  ) => {
    if (kind === 'obliterate' && !error) {
      views.find(({ name }) => name === view.name)?.events.splice(0);
    }
  },
  'Redis never ends the cursor of failed children with 0': ({ kind }, { result }) => {
    if (kind === 'getChildren') {
      delete (result as [{ nextFailedCursor?: number }])[0].nextFailedCursor;
    }
  },
  'after `obliterate`, Redis stores the default of `maxLenEvents`': (_, { views }) => {
    for (const { meta } of views) meta.maxLenEvents ??= 10_000;
  },
  'Redis removes a tree from its leaves, and so releases each parent just before it removes that parent':
    ({ kind, job }, { views }) => {
      if (!job || !isParent(job) || (kind !== 'remove' && kind !== 'removeUnprocessedChildren')) {
        return;
      }
      for (const view of views) {
        view.events = view.events
          .filter(({ event, jobId = '' }) => event === 'removed' || jobId in view.jobs)
          .map(({ event, jobId = '' }) => ({ event, jobId }))
          .sort((a, b) => a.jobId.localeCompare(b.jobId));
      }
    },
  'Redis sorts the parents of one millisecond by id, and Quorate by arrival': (
    { kind, args },
    outcome,
  ) => {
    for (const { order, jobs } of outcome.views) {
      for (const [at, entry] of order.entries()) {
        const parent = jobs[entry.replace('waiting-children ', '')];
        if (parent) order[at] = `waiting-children of ${parent.timestamp}`;
      }
    }
    if (kind === 'getJobs' && (args[0] as string[]).includes('waiting-children')) {
      const jobs = Object.assign({}, ...outcome.views.map((view) => view.jobs)) as View['jobs'];
      outcome.result = (outcome.result as string[]).map((id) =>
        jobs[id]?.state === 'waiting-children' ? jobs[id].timestamp : id,
      );
    }
  },
  '`clean` on Redis returns waiting jobs newest first': ({ kind, args }, { result }) => {
    if (kind === 'clean' && String(args[2]).startsWith('wait')) (result as string[]).sort();
  },
  'Quorate also reports `drained` if the same step has delayed a job': (_, { views }) => {
    for (const view of views) {
      if (view.events.some(({ event }) => event === 'delayed')) {
        view.events = view.events.filter(({ event }) => event !== 'drained');
      }
    }
  },
  'Redis releases a parent in another queue without an event when it removes many jobs': (
    { kind },
    { views },
  ) => {
    if (!removesMany(kind)) return;
    for (const view of views) view.events = view.events.filter(({ event }) => event !== 'waiting');
  },
};

export function isExcluded(step: Step): boolean {
  return Object.values(excludedCalls).some((applies) => applies(step));
}

export function smoothOut(step: Step, outcome: Outcome): Outcome {
  const copy = structuredClone(outcome);
  for (const remove of Object.values(ignoredDetails)) remove(step, copy);
  return copy;
}

function removesMany(kind: KindName): boolean {
  return kind === 'clean' || kind === 'drain' || kind === 'obliterate';
}

function isEnding(kind: KindName): boolean {
  return kind === 'moveToCompleted' || kind === 'moveToFailed';
}

function holderOf({ jobs, holders }: View, id: string | undefined): SeenJob | undefined {
  return jobs[holders[deduplicationIds.findIndex((each) => each === id)] ?? ''];
}

function jobsOfScheduler({ jobs }: View, id: unknown): SeenJob[] {
  return Object.values(jobs).filter((job) => job.repeatJobKey === id);
}

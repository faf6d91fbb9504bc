import type { Job } from './job.js';

/** `npm run playground` serves it here. */
const playground = 'http://127.0.0.1:8090/';
/** Enough to see what leads to a violation, but not much more. */
const beforeMs = 1000;

/** A run of the simulator, and the moment at which the playground pauses it. */
export interface PausedJob {
  readonly job: Job;
  /** Virtual milliseconds. */
  readonly until: number;
}

/** The address at which the playground repeats a run, and pauses shortly before a violation. */
export function addressOfViolation(job: Job, violatedAt: number, version: string): string {
  const until = Math.max(0, Math.floor(violatedAt - beforeMs));
  return `${playground}?${queryOf({ job, until }, version)}#/cluster`;
}

export function queryOf({ job, until }: PausedJob, version: string): string {
  const query = new URLSearchParams();
  if (job.type === 'planted') {
    query.set('seed', String(job.seed));
    query.set('planted', job.name);
  } else {
    const { seed, nodes, steps } = job.run;
    query.set('seed', String(seed));
    if (nodes !== undefined) query.set('nodes', String(nodes));
    if (steps !== undefined) query.set('steps', String(steps));
    if (job.store === true) query.set('store', '1');
    if (job.planned === true) query.set('planned', '1');
    if (job.careless === true) query.set('careless', '1');
    if (job.distant === true) query.set('distant', '1');
  }
  query.set('pauseMs', String(until));
  query.set('version', version);
  return query.toString();
}

/** @returns the run and the version of its address; null if the address has no seed */
export function jobIn(query: URLSearchParams): (PausedJob & { readonly version: string }) | null {
  const number = (name: string) => {
    const text = query.get(name);
    return text === null || !/^\d+(\.\d+)?$/.test(text) ? undefined : Number(text);
  };
  const seed = number('seed');
  if (seed === undefined) return null;
  const name = query.get('planted');
  const [nodes, steps] = [number('nodes'), number('steps')];
  const sized = nodes === undefined ? { seed } : { seed, nodes };
  const job: Job =
    name === null
      ? {
          type: 'seed',
          run: steps === undefined ? sized : { ...sized, steps },
          ...(query.has('store') && { store: true }),
          ...(query.has('planned') && { planned: true }),
          ...(query.has('careless') && { careless: true }),
          ...(query.has('distant') && { distant: true }),
        }
      : { type: 'planted', seed, name };
  return { job, until: number('pauseMs') ?? 0, version: query.get('version') ?? 'unknown' };
}

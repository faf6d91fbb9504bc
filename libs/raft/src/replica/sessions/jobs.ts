import { FifoMap } from './fifo-map.js';
import type { SessionRules } from './session-rules.js';

/** A member without this feature would skip the claim of a run, so such claims wait for it. */
export const oncePerPeriodFeature = 'once-per-period';

/** More than one, because a replica whose clock is behind may still claim an earlier period. */
const keptStarts = 4;

/** Immutable, because a snapshot in progress may share it. */
export interface Job {
  readonly name: string;
  /** The starts of the periods that were claimed last. */
  readonly starts: readonly number[];
  /** The last run that others must wait for is going on while this session is open. 0 if there was no such run. */
  readonly session: number;
}

/** The key of a run among the claims. */
export function runKey(job: string, start: number): string {
  return `${job} at ${start}`;
}

/** What has to last longer than a claim, for each job. The job that ran last comes last. */
export class Jobs {
  private readonly byName: FifoMap<string, Job>;

  constructor(jobs: readonly Job[] = []) {
    this.byName = new FifoMap(jobs.map((job) => [job.name, job]));
  }

  get(name: string): Job {
    return this.byName.get(name) ?? { name, starts: [], session: 0 };
  }

  addRun(name: string, start: number, session: number, { maxKeys }: SessionRules): void {
    const before = this.get(name);
    const starts = [...before.starts, start].slice(-keptStarts);
    this.byName.delete(name);
    this.byName.set(name, { name, starts, session: session === 0 ? before.session : session });
    for (const [oldest] of this.byName.oldest()) {
      if (this.byName.size <= maxKeys) return;
      this.byName.delete(oldest);
    }
  }

  all(): readonly Job[] {
    return [...this.byName.values()];
  }
}

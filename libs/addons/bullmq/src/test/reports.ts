import type { Line } from '@quorate/test-kit/clusters/disturbed-apps';

/** What a job returns: its name, and the time at which this run has ended. */
export interface Result {
  readonly id: string;
  readonly at: number;
}

/** A line of faults-app.mjs. Its type decides which fields it has. */
export interface Report extends Line, Result {
  readonly size: number;
  readonly attempt: number;
  readonly isEarly: boolean;
  readonly children?: readonly string[];
  readonly message: string;
}

const callOf = (job: string) => job.split('#')[0]!;
const attemptOf = ({ id, attempt }: Report) => `${id}, attempt ${attempt}`;

function repeated(ids: readonly string[]): string[] {
  return ids.toSorted().filter((id, i, sorted) => id === sorted[i - 1]);
}

/** All that the processes of an application have printed. */
export class Reports {
  readonly #byType = new Map<string, Report[]>();

  add(report: Report): void {
    if (!this.#byType.has(report.type)) this.#byType.set(report.type, []);
    this.#byType.get(report.type)!.push(report);
  }

  of(type: string): readonly Report[] {
    return this.#byType.get(type) ?? [];
  }

  idsOf(type: string): string[] {
    return this.of(type).map(({ id }) => id);
  }

  /** The jobs of each call that was confirmed, or of which one job has started. */
  promisedJobs(): string[] {
    const calls = new Set([...this.idsOf('acknowledged'), ...this.idsOf('started').map(callOf)]);
    return this.of('adding')
      .filter(({ id }) => calls.has(id))
      .flatMap(({ id, size }) => Array.from({ length: size }, (_, number) => `${id}#${number}`));
  }

  summary(): Record<string, number> {
    return Object.fromEntries([...this.#byType].map(([type, { length }]) => [type, length]));
  }

  /** @param results of the completed jobs in the store */
  faults(results: readonly Result[]): Record<string, unknown[]> {
    const endOf = new Map(results.map(({ id, at }) => [id, at]));
    const eventOf = new Map(this.of('event').map(({ id, at }) => [id, at]));
    const [confirmed, refused] = [
      new Set(this.idsOf('acknowledged')),
      new Set(this.idsOf('not-applied')),
    ];
    const missing = this.promisedJobs().filter((id) => !endOf.has(id));
    const starts = this.of('started');
    const isBeforeChild = ({ at, children = [] }: Report) =>
      children.some((child) => at < (endOf.get(child) ?? Infinity));
    const survivorsRuns = this.of('returned').filter(({ from }) => from === 'survivor');
    return {
      'confirmed jobs that are lost': missing.filter((id) => confirmed.has(callOf(id))),
      'jobs that a flow or bulk lacks': missing.filter((id) => !confirmed.has(callOf(id))),
      'refused jobs that ran': this.idsOf('started').filter((id) => refused.has(callOf(id))),
      'jobs that are stored twice': repeated(results.map(({ id }) => id)),
      'jobs that workers have completed twice': repeated(this.idsOf('completed')),
      'parents that ran before a child': starts.filter(isBeforeChild).map(attemptOf),
      'delayed jobs that ran early': starts.filter(({ isEarly }) => isEarly).map(attemptOf),
      'jobs that the surviving worker has lost': survivorsRuns.filter(
        ({ id, at }) => endOf.get(id) !== at,
      ),
      'completions without their event': results.filter(({ id, at }) => eventOf.get(id) !== at),
      'events that came twice': repeated(this.idsOf('event')),
    };
  }

  /** Returns the findings that count as faults only if no worker was disturbed. */
  stalls(): Record<string, unknown[]> {
    return {
      'stalled jobs': this.idsOf('stalled'),
      'attempts that started twice': repeated(this.of('started').map(attemptOf)),
    };
  }
}

import type { Job, JobHandler, Queue, WorkOptions } from '@quorate/jobs/queue';
import { expect, onTestFinished } from 'vitest';
import { eventually } from '../../../../tools/test-kit/index.mjs';

export const empty = { waiting: 0, delayed: 0, running: 0, failed: 0 };
export const never = () => new Promise<void>(() => undefined);
export const count = (key: string) => ({ writes: [{ type: 'increment', key } as const] });
export const hasCounts = (jobs: Queue<unknown>, counts = {}) =>
  eventually(async () => expect(await jobs.counts()).toEqual({ ...empty, ...counts }));

/** Runs a worker until `stop` or the end of the test. */
export function startWorker<T>(jobs: Queue<T>, handler: JobHandler<T>, options: WorkOptions = {}) {
  const control = new AbortController();
  const seen: Job<T>[] = [];
  const errors: unknown[] = [];
  const working = jobs.work((job) => (seen.push(job), handler(job)), {
    retryMs: 0,
    drainMs: 0,
    signal: control.signal,
    onError: (error) => errors.push(error),
    ...options,
  });
  const stop = () => (control.abort(), working);
  onTestFinished(stop);
  return { seen, errors, stop, working };
}

export function gate() {
  let open!: () => void;
  const opened = new Promise<void>((resolve) => (open = resolve));
  return { open, opened };
}

export async function all<T>(items: AsyncIterable<T>): Promise<T[]> {
  const list: T[] = [];
  for await (const item of items) list.push(item);
  return list;
}

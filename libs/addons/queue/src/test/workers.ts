import { setImmediate as nextTurn } from 'node:timers/promises';
import { eventually } from '@quorate/test-kit';
import { expect, onTestFinished, vi } from 'vitest';
import type { Job, JobHandler, Queue, WorkOptions } from '../index.js';

export const empty = { waiting: 0, delayed: 0, running: 0, failed: 0 };
export const count = (key: string) => ({ writes: [{ type: 'increment', key } as const] });
export const hasCounts = (jobs: Pick<Queue<unknown>, 'counts'>, counts = {}) =>
  eventually(async () => expect(await jobs.counts()).toEqual({ ...empty, ...counts }));

/** Stops the clock while the waiting jobs end, so that a busy machine closes no batch early. */
export async function openInOneMoment(gate: { open: () => void }): Promise<void> {
  const clock = vi.spyOn(performance, 'now').mockReturnValue(performance.now());
  gate.open();
  await nextTurn();
  clock.mockRestore();
}

/** Runs a worker until `stop` or the end of the test. */
export function startWorker<T>(
  jobs: Pick<Queue<T>, 'work'>,
  handler: JobHandler<T>,
  options: WorkOptions = {},
) {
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

import { soon } from '../real-timers.js';

/** Far below an election timeout, because the last work may take much longer. */
const SLICE_MS = 10;

interface Queue {
  readonly waiting: (() => void)[];
  /** When the queue's first work of this turn began; null if there was none. */
  startedAt: number | null;
}

/** Each queue has its own share of a turn, so that a small call never waits for all scans. All nodes of a process use these. */
const queues: Record<'calls' | 'scans', Queue> = {
  calls: { waiting: [], startedAt: null },
  scans: { waiting: [], startedAt: null },
};

/**
 * Runs work that can take milliseconds: now, or in a later turn of the event loop if this one has had its share. Hundreds of
 * such requests can become ready together, and must not delay the heartbeats. The work of a queue runs in order. What its
 * caller does with the result at once counts towards the same share.
 */
export function inTurn<T>(work: () => T, kind: keyof typeof queues = 'calls'): T | Promise<T> {
  const queue = queues[kind];
  if (queue.waiting.length === 0 && hasTime(queue)) return work();
  // The inner promise rejects with whatever the work throws.
  const attempt = () => new Promise<T>((resolve) => resolve(work()));
  soon(() => runNext(queue));
  return new Promise<T>((resolve) => void queue.waiting.push(() => resolve(attempt())));
}

function hasTime(queue: Queue): boolean {
  if (queue.startedAt !== null) return performance.now() - queue.startedAt < SLICE_MS;
  queue.startedAt = performance.now();
  soon(() => (queue.startedAt = null));
  return true;
}

/** Each work has a task of its own, so that the promises behind it run before the time is checked again. */
function runNext(queue: Queue): void {
  if (hasTime(queue)) queue.waiting.shift()?.();
  else soon(() => runNext(queue));
}

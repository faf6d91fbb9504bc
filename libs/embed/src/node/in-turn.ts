import { soon } from '../real-timers.js';

/** Far below an election timeout, because the last work may take much longer. */
const SLICE_MS = 10;

// A process has one event loop, so all its nodes share these.
const waiting: (() => void)[] = [];
/** When the first work of this turn began; null if there was none. */
let startedAt: number | null = null;

/**
 * Runs work that can take milliseconds: now, or in a later turn of the event loop if this one has had its share. Hundreds of
 * such requests can become ready together, and must not delay the heartbeats. Work runs in the order of the calls. What its
 * caller does with the result at once counts towards the same share.
 */
export function inTurn<T>(work: () => T): T | Promise<T> {
  if (waiting.length === 0 && hasTime()) return work();
  // The inner promise rejects with whatever the work throws.
  const attempt = () => new Promise<T>((resolve) => resolve(work()));
  soon(runNext);
  return new Promise<T>((resolve) => void waiting.push(() => resolve(attempt())));
}

function hasTime(): boolean {
  if (startedAt !== null) return performance.now() - startedAt < SLICE_MS;
  startedAt = performance.now();
  soon(() => (startedAt = null));
  return true;
}

/** Each work has a task of its own, so that the promises behind it run before the time is checked again. */
function runNext(): void {
  if (hasTime()) waiting.shift()?.();
  else soon(runNext);
}

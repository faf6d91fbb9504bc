import { pauseUntil } from '../coordination/keep-trying.js';
import { hasCode, isPassing } from '../error.js';
import { onAbort } from '../routing/on-abort.js';
import { newWorkerId } from './layout.js';
import { Slots } from './slots.js';
import { type Assignment, Worker } from './worker.js';

const restartMs = 1000;
/** The time limit of each request for the lock. In an outage, a worker that stops gives up its release after this time. */
const timeoutMs = 3000;

/**
 * Runs one worker after the other until the signal aborts. A worker that meets an error of the store just ends, and frees its lock.
 * Its jobs are then taken like those of a worker that has died.
 */
export async function work<T>(assignment: Assignment<T>): Promise<void> {
  const { db, layout, settings } = assignment;
  const { signal, ttlMs, concurrency, onError } = settings;
  const slots = new Slots(concurrency);
  for (let failures = 0; !signal.aborted; failures++) {
    const id = newWorkerId();
    // The user's signal ends only the wait for the lock. Once the worker runs, it needs its lock to stop in order.
    const waiting = new AbortController();
    const stopListening = onAbort(signal, () => waiting.abort());
    const worker: { hasBegun?: true; error?: unknown } = {};
    try {
      await db.lock(
        layout.key('workers', id),
        async (lock) => {
          stopListening();
          worker.hasBegun = true;
          worker.error = await new Worker(assignment, id, lock, slots).run();
        },
        { ttlMs, timeoutMs, signal: waiting.signal },
      );
    } catch (error) {
      if (waiting.signal.aborted) return;
      const isHopeless = !worker.hasBegun && !isPassing(error) && !hasCode(error, 'lock-lost');
      if (isHopeless && !hasCode(error, 'closed')) throw error;
      worker.error ??= error;
    } finally {
      stopListening();
    }
    if (worker.error === undefined || hasCode(worker.error, 'closed')) return;
    // An outage is reported once, however often the next worker fails to begin.
    if (worker.hasBegun || failures === 0) onError(worker.error);
    await pauseUntil(performance.now() + restartMs, signal);
  }
}

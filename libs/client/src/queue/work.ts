import { pauseUntil } from '../coordination/keep-trying.js';
import type { HeldLock } from '../coordination/lock-request.js';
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
  const { signal, concurrency, onError } = assignment.settings;
  const slots = new Slots(concurrency);
  for (let failures = 0; !signal.aborted; failures++) {
    const { hasBegun, error } = await runOneWorker(assignment, slots);
    if (error === undefined || hasCode(error, 'closed')) return;
    // An outage is reported once, however often the next worker fails to begin.
    if (hasBegun || failures === 0) onError(error);
    await pauseUntil(performance.now() + restartMs, signal);
  }
}

interface Outcome {
  hasBegun: boolean;
  /** undefined if the worker was stopped by its signal. */
  error?: unknown;
}

/** @throws QuorateError if the cluster refuses the lock with an error about the call */
async function runOneWorker<T>(assignment: Assignment<T>, slots: Slots): Promise<Outcome> {
  const { db, layout, settings } = assignment;
  const id = newWorkerId();
  // The user's signal ends only the wait for the lock. Once the worker runs, it needs its lock to stop in order.
  const waiting = new AbortController();
  const stopListening = onAbort(settings.signal, () => waiting.abort());
  const outcome: Outcome = { hasBegun: false };
  const run = async (lock: HeldLock) => {
    stopListening();
    outcome.hasBegun = true;
    outcome.error = await new Worker(assignment, id, lock, slots).run();
  };
  try {
    const options = { ttlMs: settings.ttlMs, timeoutMs, signal: waiting.signal };
    await db.lock(layout.key('workers', id), run, options);
  } catch (error) {
    if (waiting.signal.aborted) return outcome;
    const isExpected = isPassing(error) || hasCode(error, 'lock-lost') || hasCode(error, 'closed');
    if (!outcome.hasBegun && !isExpected) throw error;
    outcome.error ??= error;
  } finally {
    stopListening();
  }
  return outcome;
}

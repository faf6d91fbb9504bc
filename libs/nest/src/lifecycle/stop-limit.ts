import { now, waitAtMost } from '@quorate/embed/internals';

/** The time after `drainMs` in which unfinished jobs are returned to their queues. */
export const giveBackMs = 1000;
/** The minimum time for the last messages, and for the release of locks. */
const closingMs = 500;

/**
 * The time budget of a whole shutdown: `drainMs` for jobs, and the same again for requests. Closing the node gets the rest, so an
 * idle replica can keep voting while a busy one drains. The application's hooks are not counted, because a hook may deliberately
 * wait for a load balancer. Neither is the time for which BullMQ's processors run beyond the default `drainMs`.
 */
export class StopLimit {
  leftMs: number;

  constructor(drainMs: number) {
    this.leftMs = 2 * drainMs + giveBackMs + closingMs;
  }

  async wait(step: Promise<unknown>, maxMs = this.leftMs): Promise<void> {
    const begun = now();
    await waitAtMost(maxMs, step);
    // A blocked event loop must not use up the budget of the later steps.
    this.leftMs -= Math.min(now() - begun, maxMs);
  }
}

import { now, waitAtMost } from '@quorate/embed/internals';

/** After `drainMs`: the time in which unfinished jobs go back, and the requests that came meanwhile end. */
const overtimeMs = 1000;
/** After that: the time for the last messages, and for the release of locks. */
const closingMs = 500;

/**
 * One time limit for all waits of a shutdown. The application's hooks do not count, because a hook may wait on purpose for a load
 * balancer, and requests still need their time afterwards.
 */
export class StopLimit {
  leftMs: number;

  constructor(drainMs: number) {
    this.leftMs = drainMs + overtimeMs + closingMs;
  }

  /** Waits for jobs or requests, and leaves time for closing. */
  drain(work: Promise<unknown>, maxMs = Infinity): Promise<void> {
    return this.wait(work, Math.min(maxMs, this.leftMs - closingMs));
  }

  async wait(step: Promise<unknown>, maxMs = this.leftMs): Promise<void> {
    const begun = now();
    await waitAtMost(maxMs, step);
    // A blocked event loop must not take the time of the later steps.
    this.leftMs -= Math.min(now() - begun, maxMs);
  }
}

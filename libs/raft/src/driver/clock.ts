import { realTime, soon } from '../platform.js';
import type { Clock, SteadyClock } from './options.js';

/** The clock of the parts of a node. No callback runs before the call that set it has returned. */
export interface Scheduler extends Clock {
  /** Calls `fire` after the input that already waits, and after due timers. */
  soon(fire: () => void): void;
}

/** Real time. Setting the wall clock does not change `now`. */
export const systemClock: Clock = {
  now: () => performance.now(),
  wall: () => Date.now(),
  setTimer(delayMs, fire) {
    // Rounded up, because a timer that fires too early would have to be set again.
    const timer = setTimeout(fire, Math.ceil(delayMs));
    return () => clearTimeout(timer);
  },
};

/** false under the fake timers of a test runner, where a delay says nothing about the process or its disk. */
export function hasRealTimers(): boolean {
  return setTimeout === realTime.setTimeout && performance === realTime.performance;
}

/** A clock together with the event loop of this process, unless the clock has its own. */
export function schedulerOf(clock: Clock): Scheduler {
  return {
    now: () => clock.now(),
    wall: () => clock.wall(),
    setTimer: (delayMs, fire) => clock.setTimer(delayMs, fire),
    soon: (fire) => (clock.soon === undefined ? soon(fire) : clock.soon(fire)),
  };
}

/** Resolves after the delay, or as soon as the signal aborts. */
export function sleep(clock: SteadyClock, delayMs: number, signal?: AbortSignal): Promise<void> {
  if (signal?.aborted === true) return Promise.resolve();
  return new Promise((resolve) => {
    const wake = () => {
      cancelTimer();
      signal?.removeEventListener('abort', wake);
      resolve();
    };
    const cancelTimer = clock.setTimer(delayMs, wake);
    signal?.addEventListener('abort', wake);
  });
}

/** The longest delay that a timer of Node.js supports. */
export const maxTimerMs = 2 ** 31 - 1;

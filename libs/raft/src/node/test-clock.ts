import type { Clock } from '../driver/options.js';
import { realTime } from '../platform.js';

const { performance, setTimeout, clearTimeout, soon } = realTime;

/** Real time, also under the fake timers of a test runner. */
export const realClock: Clock = {
  now: () => performance.now(),
  wall: () => performance.timeOrigin + performance.now(),
  setTimer(delayMs, fire) {
    const timer = setTimeout(fire, Math.ceil(delayMs));
    return () => clearTimeout(timer);
  },
  soon: (fire) => void soon(fire),
};

interface Timer {
  readonly at: number;
  readonly fire: () => void;
  cancelFake?: (() => void) | undefined;
}

/**
 * Real time, so that a node works while fake timers stand still. While the state machine has deadlines, each timer is also
 * set as a fake one, which moves this clock forward when it fires first. At other times there is no fake timer, because
 * `runAllTimers` would run the heartbeats for ever.
 */
export function testClock(): Clock {
  const timers = new Set<Timer>();
  let skippedMs = 0;
  let isFollowing = false;
  const now = () => realClock.now() + skippedMs;

  function follow(timer: Timer): void {
    const { setTimeout: setFake, clearTimeout: clearFake } = globalThis;
    timer.cancelFake?.();
    timer.cancelFake = undefined;
    if (!isFollowing || setFake === setTimeout) return;
    const skip = () => {
      skippedMs += Math.max(0, timer.at - now());
      timer.fire();
    };
    const fake = setFake(skip, Math.max(0, Math.ceil(timer.at - now())));
    timer.cancelFake = () => clearFake(fake);
  }

  return {
    ...realClock,
    now,
    wall: () => realClock.wall() + skippedMs,
    setTimer(delayMs, fire) {
      const cancel = () => {
        timers.delete(timer);
        cancelReal();
        timer.cancelFake?.();
      };
      const fireOnce = () => {
        cancel();
        fire();
      };
      const timer: Timer = { at: now() + Math.ceil(delayMs), fire: fireOnce };
      const cancelReal = realClock.setTimer(delayMs, fireOnce);
      timers.add(timer);
      follow(timer);
      return cancel;
    },
    awaitsDeadlines(hasDeadlines) {
      if (isFollowing === hasDeadlines) return;
      isFollowing = hasDeadlines;
      for (const timer of timers) follow(timer);
    },
  };
}

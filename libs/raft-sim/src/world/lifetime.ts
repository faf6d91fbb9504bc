import type { Clock } from '@quorate/raft';
import type { Timeline } from '../time/timeline.js';

/** Added to every timer, because a timer must never fire early, not even by a rounding error. */
const timerLagMs = 0.001;

interface Timer {
  /** On the monotonic clock. */
  readonly dueAt: number;
  readonly act: () => void;
  cancelEvent?: () => void;
}

/**
 * The state and the clock of one process, from its start to its end. The process can pause, and its clock can
 * run too fast or too slowly.
 */
export class Lifetime {
  /** Virtual time since which the process has not been paused. */
  awakeSince: number;
  private state: 'awake' | 'paused' | 'dead' = 'awake';
  private readonly timers = new Set<Timer>();
  private dueTimers: (() => void)[] = [];
  private arrived: (() => void)[] = [];
  private rate = 1;
  /** The time on its clock when the rate last changed, and the virtual time of that change. */
  private shown: number;
  private since: number;
  /** Difference between its wall clock and the virtual time. */
  private wallOffset = 0;

  constructor(private readonly timeline: Timeline) {
    this.awakeSince = timeline.now;
    this.shown = timeline.now;
    this.since = timeline.now;
  }

  get isAlive(): boolean {
    return this.state !== 'dead';
  }

  get isAwake(): boolean {
    return this.state === 'awake';
  }

  /** Whether the machine sleeps, which stops its monotonic clock. */
  get isAsleep(): boolean {
    return this.rate === 0;
  }

  // --- its clocks ----------------------------------------------------------------------------------

  /** Milliseconds of its monotonic clock. */
  get now(): number {
    return this.shown + (this.timeline.now - this.since) * this.rate;
  }

  /** Milliseconds of its wall clock, which continues while the machine sleeps, and can be set. */
  get wall(): number {
    return this.timeline.now + this.wallOffset;
  }

  /** Both clocks, for a node. @param startTime its wall clock at the start of the run */
  clock(startTime = 0): Clock {
    return {
      now: () => this.now,
      wall: () => startTime + this.wall,
      setTimer: (delayMs, fire) => this.setTimer(delayMs, fire),
      soon: (fire) => void this.setTimer(0, fire),
    };
  }

  setWall(byMs: number): void {
    this.wallOffset += byMs;
  }

  /** Sets the speed of its monotonic clock; 1 is correct. Running timers follow it. */
  drift(rate: number): void {
    this.shown = this.now;
    this.since = this.timeline.now;
    this.rate = rate;
    for (const timer of this.timers) this.plan(timer, Math.max(0, timer.dueAt - this.shown));
  }

  setTimer(delayMs: number, fire: () => void): () => void {
    let cancelled = false;
    const act = () => {
      if (!cancelled) this.enter(fire);
    };
    const timer: Timer = { dueAt: this.now + delayMs, act };
    this.timers.add(timer);
    this.plan(timer, delayMs);
    return () => {
      cancelled = true;
      this.timers.delete(timer);
      timer.cancelEvent?.();
    };
  }

  private plan(timer: Timer, delayMs: number): void {
    timer.cancelEvent?.();
    if (this.isAsleep) return;
    timer.cancelEvent = this.timeline.after(delayMs / this.rate + timerLagMs, () => {
      this.timers.delete(timer);
      if (this.state === 'awake') timer.act();
      else if (this.state === 'paused') this.dueTimers.push(timer.act);
    });
  }

  // --- its state -----------------------------------------------------------------------------------

  /** Runs `act` in the process: now, or after its pause. Never if the process has ended. It may settle promises. */
  enter(act: () => void): void {
    if (this.state === 'paused') this.arrived.push(act);
    if (this.state !== 'awake') return;
    this.timeline.expectPromises();
    act();
  }

  pause(): void {
    if (this.state === 'awake') this.state = 'paused';
  }

  /** Handles everything that arrived during the pause, timers first, like the event loop of Node.js. */
  resume(): void {
    if (this.state !== 'paused') return;
    this.state = 'awake';
    this.awakeSince = this.timeline.now;
    const waiting = [...this.dueTimers, ...this.arrived];
    this.dueTimers = [];
    this.arrived = [];
    for (const act of waiting) this.enter(act);
  }

  end(): void {
    this.state = 'dead';
    this.dueTimers = [];
    this.arrived = [];
  }
}

import type { Driver } from '../driver.js';
import type { SteadyClock } from '../options.js';

/**
 * Detects a disk whose writes neither succeed nor fail, because a leader with such a disk has to step down. The disk
 * is stalled when no part of a write completes for `timing.stallMs`. So a large write on a slow disk is not a stall.
 * All writes share one timer, so that short writes do not need to set and cancel one.
 */
export class StallWatch {
  /** When the write in flight started or last made progress. null if there is none. */
  private since: number | null = null;
  private isStalled = false;
  private cancelTimer: (() => void) | null = null;

  constructor(
    private readonly driver: Pick<Driver, 'tuning' | 'diskStalled' | 'diskRecovered'>,
    private readonly clock: SteadyClock,
  ) {}

  /** A write has started. */
  began(): void {
    this.since = this.clock.now();
    if (this.cancelTimer === null) this.checkIn(this.driver.tuning.timing.stallMs);
  }

  /** A part of the write is on the disk. */
  progressed(): void {
    if (this.since !== null && !this.isStalled) this.since = this.clock.now();
  }

  /** The write has succeeded or failed. */
  ended(): void {
    const { since } = this;
    this.since = null;
    if (since === null || !this.isStalled) return;
    this.isStalled = false;
    this.driver.diskRecovered(this.clock.now() - since);
  }

  /** Call this when `stallMs` has changed. */
  changed(): void {
    this.stop();
    this.check(0);
  }

  stop(): void {
    this.cancelTimer?.();
    this.cancelTimer = null;
  }

  private checkIn(delayMs: number): void {
    const due = this.clock.now() + delayMs;
    this.cancelTimer = this.clock.setTimer(delayMs, () => {
      this.cancelTimer = null;
      this.check(this.clock.now() - due);
    });
  }

  private check(lateMs: number): void {
    if (this.since === null || this.isStalled) return;
    const now = this.clock.now();
    const stallMs = this.driver.tuning.timing.stallMs;
    // The timer is very late, so this process was suspended. The write may have ended without a callback yet.
    if (lateMs > stallMs / 2) this.since = now;
    const left = this.since + stallMs - now;
    if (left > 0) {
      this.checkIn(left);
      return;
    }
    this.isStalled = true;
    this.driver.diskStalled(now - this.since);
  }
}

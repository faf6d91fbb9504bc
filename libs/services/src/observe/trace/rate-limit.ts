/** Allows a burst at once, and in the long run a number of events per second. */
export class RateLimit {
  #left: number;
  #at = -Infinity;

  constructor(
    private readonly perSecond: number,
    private readonly burst: number,
  ) {
    this.#left = burst;
  }

  /**
   * Whether an event at this time is within the limit. If so, it counts.
   * @param now milliseconds, monotonic
   */
  take(now: number): boolean {
    const regained = ((now - this.#at) / 1000) * this.perSecond;
    this.#left = Math.min(this.burst, this.#left + regained);
    this.#at = now;
    if (this.#left < 1) return false;
    this.#left -= 1;
    return true;
  }
}

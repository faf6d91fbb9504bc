import type { StatusFrame } from '@quorate/contract';

/** The possible values of a skew: page time minus the wall clock of a machine, ms. */
export interface SkewRange {
  readonly low: number;
  readonly high: number;
  readonly estimate: number;
}

/** Wall clocks that differ by less than this count as equal, ms. */
const toleranceMs = 20;
/** A smaller change of a bound is ignored, so that drift causes few corrections, ms. */
const stepMs = 5;
/** A larger change of a wall clock or of a steady delay means that a clock has jumped, ms. */
export const jumpMs = 500;
/** The delay that a link may have while no round trip has measured it, ms. */
const linkMs = 250;
/** A backlog grows or drains. A delay that stays within `jitterMs` for `steadyMs` is no backlog. */
const [steadyMs, jitterMs] = [3_000, 100];
/** Congestion explains an added delay up to this size and this duration. */
const congestion = { byMs: 3_000, forMs: 300_000 };

/**
 * What the reports of one machine show about its skew. A report was sent before it arrived, and a response after its request.
 * A busy page or a paused node only weakens these two bounds, and never makes them wrong.
 */
export class SkewMeter implements SkewRange {
  high = Infinity;
  heardAt = -Infinity;
  #proven = -Infinity;
  #isSettled = false;
  #latest = -Infinity;
  #window = { since: -Infinity, delay: Infinity };
  /** How far the last punctual report was above `low`, and when the late ones after it began, with their least delay. */
  #lateness = { usualMs: jumpMs, since: Infinity, least: Infinity };

  /** @param wall the machine's wall clock minus its monotonic clock */
  constructor(public wall: number) {}

  get low(): number {
    return this.#proven === -Infinity ? this.high - linkMs : this.#proven;
  }

  /** The fastest of many reports is more exact than one round trip, but the first reports meet a page that is still loading. */
  get estimate(): number {
    const isRough = !this.#isSettled && this.#proven > -Infinity;
    return isRough ? this.low : Math.max(this.low, this.high - stepMs);
  }

  /** Takes a frame that was sent between two page times. */
  measure({ at, time, clock }: StatusFrame, sentAfter: number, t: number): void {
    const monotonic = at + clock.origin;
    // A frame that another process has overtaken may be from before a jump.
    if (monotonic < this.#latest) return;
    [this.#latest, this.heardAt] = [monotonic, t];
    this.#followWallClock(time - monotonic - this.wall, t - time);
    const delay = t - monotonic - this.wall;
    this.#narrowBounds(sentAfter - monotonic - this.wall, delay);
    const unexplained = this.#unexplainedDelay(delay, t);
    if (!this.#isSteady(delay, t)) return;
    this.#isSettled = true;
    if (unexplained !== null) [this.#proven, this.high] = [-Infinity, unexplained];
  }

  /** Admits another machine's higher skew, because the page's own clock may be the cause. If not, the next report undoes this. */
  widenTo(other: SkewRange): void {
    if (other.low > this.high + toleranceMs) this.high = other.low;
  }

  #followWallClock(jump: number, delay: number): void {
    if (Math.abs(jump) <= jumpMs) return;
    this.wall += jump;
    // A sleep keeps the skew. Otherwise the wall clock was set.
    const hasSlept = jump > 0 && delay >= this.estimate - toleranceMs;
    if (!hasSlept) [this.#proven, this.high] = [this.#proven - jump, this.high - jump];
  }

  /** A new bound replaces an old one that it contradicts. */
  #narrowBounds(low: number, high: number): void {
    const fall = this.high - high;
    if (fall > stepMs) this.high = high;
    // A small fall is drift, which moves both bounds.
    if (this.#isSettled && fall > stepMs && fall < toleranceMs) this.#proven -= fall;
    this.#proven = high < this.#proven - stepMs ? low : Math.max(this.#proven, low);
    if (this.#proven > this.high + stepMs) [this.high, this.#isSettled] = [high, false];
  }

  /** The delay that is too large, or has lasted too long, for congestion. null if there is none. */
  #unexplainedDelay(delay: number, t: number): number | null {
    const [lateMs, { usualMs, since, least }] = [delay - this.low, this.#lateness];
    this.#lateness =
      Math.min(least, delay) > this.low + jumpMs
        ? { usualMs, since: Math.min(since, t), least: Math.min(least, delay) }
        : { usualMs: Math.min(lateMs, jumpMs), since: Infinity, least: Infinity };
    if (lateMs > usualMs + congestion.byMs) return delay;
    return t - this.#lateness.since > congestion.forMs ? this.#lateness.least : null;
  }

  #isSteady(delay: number, t: number): boolean {
    const change = delay - this.#window.delay;
    if (change > -jitterMs && t - this.#window.since < steadyMs) return false;
    this.#window = { since: t, delay };
    return Math.abs(change) < jitterMs;
  }
}

export const agree = (one: SkewRange, other: SkewRange) =>
  Math.max(one.low, other.low) <= Math.min(one.high, other.high) + toleranceMs;

const noSkew = { low: 0, high: 0, estimate: 0 };

/** Machines whose wall clocks may be equal get one skew, because NTP aligns them better than this page can. */
export function skewOf(range: SkewRange, all: Iterable<SkewRange> = []): number {
  const groups: SkewRange[][] = [];
  for (const one of all) {
    const found = groups.find((group) => group.every((other) => agree(one, other)));
    if (found) found.push(one);
    else groups.push([one]);
  }
  const group = groups.find((one) => one.includes(range)) ?? [range];
  if (group.every((one) => agree(one, noSkew))) return 0;
  const estimate = Math.max(...group.map((one) => one.estimate));
  return Math.min(estimate, ...group.map(({ high }) => high));
}

/** A time on both clocks. The steady one stops while the machine is suspended, and the wall clock can be set back. */
export interface Instant {
  readonly steady: number;
  readonly wall: number;
}

export function now(): Instant {
  return { steady: performance.now(), wall: Date.now() };
}

/** Takes the clock that has moved further. */
export function msSince({ steady, wall }: Instant): number {
  return Math.max(performance.now() - steady, Date.now() - wall);
}

/** A browser may round its clocks, so a smaller difference is no jump, ms. */
const leastJumpMs = 1_000;

/** A monotonic clock that follows forward jumps of the wall clock, because `performance.now()` stops while macOS or Linux sleeps. */
export function browserClock() {
  let [jumpedMs, lastLeadMs] = [0, 0];
  function now(): number {
    const awake = performance.timeOrigin + performance.now();
    const leadMs = Date.now() - awake;
    if (leadMs - lastLeadMs > leastJumpMs) jumpedMs += leadMs - lastLeadMs;
    lastLeadMs = leadMs;
    return awake + jumpedMs;
  }
  return { now, jumpedMs: () => jumpedMs };
}

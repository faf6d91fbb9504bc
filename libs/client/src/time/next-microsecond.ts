let last = 0;

/** The present time, but always later than the last result. So the jobs of one process keep their order. */
export function nextMicrosecond(): number {
  return (last = Math.max(Date.now() * 1000, last + 1));
}

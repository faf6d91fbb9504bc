/** If the clock is set back by at most this much, the order of the results matters more than their time. */
const smallCorrectionUs = 10_000_000;

/**
 * The results with the same last digit form a series, and each series only rises. So no result is repeated, although the
 * results may return to an earlier time in another series. This holds the latest result of each series, by its digit.
 */
const latestByDigit = [-10, -9, -8, -7, -6, -5, -4, -3, -2, -1];
let latest = -10;
let digit = 0;
/** The highest time that the clock has shown since the series was chosen. */
let highestClock = 0;

/**
 * About the present time, in microseconds since 1970. No two calls in a process get the same result. Each result is
 * higher than the one before, so the jobs of one process keep their order. The exception is a clock that is set back by
 * more than ten seconds: the results then follow it, so that new jobs do not wait behind those of all other processes.
 */
export function nextMicrosecond(): number {
  const now = Date.now() * 1000;
  if (latest < now || now < highestClock - smallCorrectionUs) {
    latest = bestSeriesFor(now);
    digit = latestByDigit.indexOf(latest);
    highestClock = now;
  }
  highestClock = Math.max(highestClock, now);
  latest = latestByDigit[digit] = Math.max(now + digit, latest + 10);
  return latest;
}

/**
 * Returns the latest result of the series that is closest behind the time, which keeps the earlier series free for
 * further corrections. If all series are ahead of the time, the earliest is best.
 */
function bestSeriesFor(time: number): number {
  const behind = latestByDigit.filter((result) => result < time);
  return behind.length > 0 ? Math.max(...behind) : Math.min(...latestByDigit);
}

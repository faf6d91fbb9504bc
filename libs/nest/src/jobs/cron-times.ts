import type { Period } from '@quorate/raft';

export interface Zone {
  readonly timeZone?: string;
  readonly utcOffset?: number;
}

/** A Luxon time, with its time zone. */
interface DateTime {
  /** The offset from UTC, in minutes. */
  readonly offset: number;
  toMillis(): number;
  plus(ms: number): DateTime;
  /** The same time in a zone with this fixed offset. */
  toUTC(offset: number): DateTime;
}

/** A job of the package `cron`. */
export interface CronJob {
  readonly cronTime: Zone & {
    /** An expression, or a date if `realDate` is true. */
    readonly source: unknown;
    readonly realDate: boolean;
    getNextDateFrom(start: DateTime): DateTime;
  };
  nextDate(): DateTime;
}

interface Calendar {
  /** The scheduled time that a scheduler would wait for, if it started at this time. */
  readonly nextAfter: (time: number) => number;
  readonly offsetMsAt: (time: number) => number;
  /** Whether the expression names the local time at this moment. */
  readonly matches: (time: number) => boolean;
}

/** The smallest step of a cron expression. */
const secondMs = 1000;
/** No time zone puts its clocks back by more than this. */
const maxShiftMs = 2 * 60 * 60 * 1000;

/**
 * The last scheduled time up to now, and the next scheduled time. The scheduler only looks forward,
 * so the last time is searched for.
 * @returns null if the scheduler has fired at a time that is not in the schedule
 */
export function timesAround(cron: CronJob, now: number): Pick<Period, 'start' | 'end'> | null {
  const { realDate, source } = cron.cronTime;
  if (realDate) return { start: Number(source), end: Number(source) };
  const calendar = calendarOf(cron);
  const { nextAfter } = calendar;
  const end = nextAfter(now);
  // The last scheduled time is after `early`, and not after `late`.
  let [early, late] = [now - secondMs, now];
  while (early > 0 && nextAfter(early) >= end) [early, late] = [2 * early - now, early];
  const last = nextAfter(lastSecond(early, late, (time) => nextAfter(time) < end));
  const start = runAt(last, calendar);
  return start === null ? null : { start, end };
}

/**
 * Maps a time of the scheduler to the start of its run. The two are equal, except in the hour that
 * is repeated when the clocks go back.
 */
function runAt(time: number, { nextAfter, offsetMsAt, matches }: Calendar): number | null {
  const offset = offsetMsAt(time);
  const earlier = time - (offsetMsAt(time - maxShiftMs) - offset);
  if (earlier >= time || offsetMsAt(earlier) === offset) return time;
  // Version 4 of `cron` fires the first time of the following hour twice, once an hour early.
  if (!matches(time)) return null;
  // A scheduler that starts in the repeated hour fires at times that a running scheduler skips.
  const beforeShift = lastSecond(earlier, time, (one) => offsetMsAt(one) !== offset);
  return nextAfter(beforeShift) > time ? earlier : time;
}

/**
 * The last time for which `holds` is true, within a second. It is true at `early`, and not at
 * `late`.
 */
function lastSecond(early: number, late: number, holds: (time: number) => boolean): number {
  while (late - early > secondMs) {
    const middle = Math.floor((early + late) / 2);
    if (holds(middle)) early = middle;
    else late = middle;
  }
  return early;
}

function calendarOf(cron: CronJob): Calendar {
  const zoned = cron.nextDate();
  const at = (time: number) => zoned.plus(time - zoned.toMillis());
  const next = (from: DateTime) => cron.cronTime.getNextDateFrom(from).toMillis();
  return {
    nextAfter: (time) => next(at(time)),
    offsetMsAt: (time) => at(time).offset * 60_000,
    matches: (time) => next(at(time - secondMs).toUTC(at(time).offset)) === time,
  };
}

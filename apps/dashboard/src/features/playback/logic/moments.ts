import type { History } from '../../../history/history.js';
import type { TimedTrace } from '../../../history/logs/log-history.js';

/** The time of the next event or message; null if there is none. */
export function nextMoment(history: History, t: number, withMessages = false): number | null {
  const events = history.events.nodes.flatMap((node) => {
    const { entries } = history.events.of(node);
    return entries.all()[entries.countUntil(t)]?.t ?? [];
  });
  const messages = [...history.nodes.values()].flatMap(({ trace }) => {
    const records = trace.all();
    let at = withMessages ? trace.countUntil(t) : records.length;
    while (at < records.length && !isMessage(records[at])) at += 1;
    return records[at]?.t ?? [];
  });
  const times = [...events, ...messages];
  return times.length === 0 ? null : Math.min(...times);
}

/** The time of the previous event or message; null if there is none. */
export function previousMoment(history: History, t: number, withMessages = false): number | null {
  const events = history.events.nodes.flatMap((node) => {
    const { entries } = history.events.of(node);
    return entries.all().findLast((entry) => entry.t < t)?.t ?? [];
  });
  const messages = [...history.nodes.values()].flatMap(({ trace }) => {
    const records = trace.all();
    let at = withMessages ? trace.countUntil(t) - 1 : -1;
    while (at >= 0 && !((records[at]?.t ?? t) < t && isMessage(records[at]))) at -= 1;
    return records[at]?.t ?? [];
  });
  const times = [...events, ...messages];
  return times.length === 0 ? null : Math.max(...times);
}

function isMessage(timed: TimedTrace | undefined): boolean {
  return timed !== undefined && 'message' in timed.record;
}

/** The moment that has this time of day (`14:03`, `14:03:09.120`) on the day of `near`; null for no time of day. */
export function momentNear(text: string, near: number): number | null {
  const parts = /^(\d{1,2}):(\d{2})(?::(\d{2})(?:[.,](\d{1,3}))?)?$/.exec(text.trim());
  if (!parts) return null;
  const [, hours = '', minutes = '', seconds = '0', fraction = ''] = parts;
  const millis = Number(fraction.padEnd(3, '0'));
  return new Date(near).setHours(Number(hours), Number(minutes), Number(seconds), millis);
}

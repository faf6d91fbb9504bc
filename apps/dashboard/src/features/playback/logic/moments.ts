import type { History } from '../../../history/history.js';
import type { Timed } from '../../../history/series.js';

/** The time of the next event, or of the next message if that comes first; null if there is none. */
export function nextMoment(history: History, t: number, withMessages = false): number | null {
  const times = sourcesOf(history, withMessages).flatMap(
    (moments) => moments.find((moment) => moment.t > t)?.t ?? [],
  );
  return times.length === 0 ? null : Math.min(...times);
}

/** The same for the previous event or message. */
export function previousMoment(history: History, t: number, withMessages = false): number | null {
  const times = sourcesOf(history, withMessages).flatMap(
    (moments) => moments.findLast((moment) => moment.t < t)?.t ?? [],
  );
  return times.length === 0 ? null : Math.max(...times);
}

/** Lists of moments, each oldest first. */
function sourcesOf({ events, nodes }: History, withMessages: boolean): (readonly Timed[])[] {
  const traces = withMessages ? [...nodes.values()].map(({ trace }) => trace.all()) : [];
  return [
    ...events.nodes.map((node) => events.of(node).entries.all()),
    ...traces.map((trace) => trace.filter(({ record }) => 'message' in record)),
  ];
}

import type { History } from '../history.js';
import type { Span } from './kept-record.js';

/** The first time with data from all nodes; null without data. */
export function firstView(history: History): number | null {
  const heard = [...history.nodes.values()]
    .flatMap(({ frames }) => frames.first?.t ?? [])
    .sort((one, other) => one - other);
  const whole = heard.find((t) => history.viewAt(t).nodes.every(({ status }) => status !== null));
  return whole ?? heard.at(-1) ?? null;
}

/**
 * The range that a recording shows at first: the recorded time, and earlier events if they at most
 * double its length.
 */
export function openingSpan(history: History, heard: Span): Span {
  const earliest = heard.from - (heard.to - heard.from);
  const events = history.events.between(earliest, heard.from);
  return { from: events[0]?.t ?? heard.from, to: heard.to };
}

import type { History } from '../../../history/history.js';
import { byId } from '../../../history/node-order.js';
import type { Span } from '../../../history/recording/kept-record.js';
import { timelineOf } from '../../../history/timeline/timeline.js';

/** The members at the end of a span, and the former members that were the leader in it. */
export function nodesIn(history: History, { from, to }: Span): string[] {
  const { members, leaving } = history.viewAt(to).configuration;
  const leaders = timelineOf(history).tenures.filter(
    (one) => one.from <= to && (one.to ?? to) >= from,
  );
  const ids = [...[...members, ...leaving].map(({ id }) => id), ...leaders.map(({ node }) => node)];
  return [...new Set(ids)].sort(byId);
}

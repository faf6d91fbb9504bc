import type { EventType } from '@quorate/contract';
import type { FeedEntry } from '../../../history/event-log.js';

/** A line of the feed: an event that one or several nodes reported, or a place where events are missing. */
export type EventLine = { readonly key: string; readonly t: number } & (
  | {
      readonly kind: 'event';
      readonly type: string;
      readonly text: string;
      /** The nodes that reported it, latest first. */
      readonly nodes: readonly string[];
      /** How often it was reported. */
      readonly times: number;
      /** The first report. */
      readonly since: number;
    }
  | { readonly kind: 'gap'; readonly node: string; readonly missing: number }
);

/** An event that is reported again within this time, by any node, stays one line, ms. */
const togetherMs = 2_000;

/** Details: single votes, connections and replication progress. */
const details: ReadonlySet<string> = new Set<EventType>([
  'append-rejected',
  'peer-connected',
  'peer-disconnected',
  'progress-changed',
  'replication-started',
  'role-changed',
  'vote-cast',
  'vote-received',
]);

/** @param entries newest first; @param most lines that are made at most */
export function eventLines(
  entries: readonly FeedEntry[],
  { withDetails, most }: { readonly withDetails: boolean; readonly most: number },
): EventLine[] {
  const lines: EventLine[] = [];
  for (const entry of entries) {
    if (entry.kind === 'event' && !withDetails && details.has(entry.event.type)) continue;
    if (joins(lines, entry)) continue;
    if (lines.length === most) break;
    lines.push(lineOf(entry));
  }
  return lines;
}

function lineOf(entry: FeedEntry): EventLine {
  const { key, t, node } = entry;
  if (entry.kind === 'gap') return { key, t, kind: 'gap', node, missing: entry.missing };
  const { type, text } = entry.event;
  return { key, t, kind: 'event', type, text, nodes: [node], times: 1, since: t };
}

/** Adds the event to an equal line, if there is one. Its key is that of the first report, which stays the same. */
function joins(lines: EventLine[], entry: FeedEntry): boolean {
  if (entry.kind === 'gap') return false;
  const { key, node, t: since, event } = entry;
  const at = lines.findLastIndex(
    (line) =>
      line.kind === 'event' &&
      line.type === event.type &&
      line.text === event.text &&
      line.since - since <= togetherMs,
  );
  const line = lines[at];
  if (line?.kind !== 'event') return false;
  const nodes = line.nodes.includes(node) ? line.nodes : [...line.nodes, node];
  lines[at] = { ...line, key, nodes, times: line.times + 1, since };
  return true;
}

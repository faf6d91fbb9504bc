import { type EventType, isEvent } from '@quorate/contract';
import type { EventLogEntry } from '../../../history/event-log.js';
import { count, list } from '../../../text/phrases.js';
import { burstsOf, type FeedLine, lineOf, nodesOf } from './line.js';

/** Steps of an event that has a line of its own, and the daily work of a node. Each node's output has them. */
const withoutLine: ReadonlySet<string> = new Set<EventType>([
  'adopted',
  'append-rejected',
  'configuration-changed',
  'election-started',
  'election-timeout',
  'election-won',
  'failed',
  'fault-healed',
  'fault-injected',
  'founding',
  'leader-changed',
  'log-compacted',
  'log-truncated',
  'peer-connected',
  'peer-disconnected',
  'peer-lost',
  'progress-changed',
  'removed',
  'replication-started',
  'replication-stopped',
  'role-changed',
  'session-closed',
  'session-opened',
  'sessions-expired',
  'snapshot-receiving',
  'snapshot-restored',
  'snapshot-sending',
  'snapshot-sent',
  'started',
  'stepped-down',
  'stopping',
  'transfer-started',
  'vote-cast',
  'vote-received',
]);

/** Why a node that is being added founds no cluster. The verdict says that it is not a member yet. */
const usualWaits = ['listening', 'not-listed', 'not-a-member'];

/** An event that returns within this time is a repeat, ms. */
const repeatMs = 30_000;

/** Snapshots, gaps, and all unusual events in the words of the node's own log. */
export function nodeLines(entries: readonly EventLogEntry[]): FeedLine[] {
  const reports = entries.flatMap((entry) => {
    const report = reportOf(entry);
    return report ? [{ key: entry.key, t: entry.t, node: entry.node, ...report }] : [];
  });
  // Two warnings can take turns, so repeats are not always neighbours in time.
  reports.sort((one, other) => Number(one.text > other.text) - Number(one.text < other.text));
  return burstsOf(reports, repeatMs, ({ text }) => text).map((burst) => {
    const [{ kind, text }] = burst;
    return lineOf(burst, kind, `${list(nodesOf(burst))}${text}`);
  });
}

/** The text follows the names of the nodes. */
function reportOf(entry: EventLogEntry): Pick<FeedLine, 'kind' | 'text'> | null {
  if (entry.kind === 'gap') {
    return { kind: 'gap', text: `: ${count(entry.missing, 'event')} did not reach this page` };
  }
  const { event } = entry;
  if (withoutLine.has(event.type)) return null;
  if (isEvent(event, ['transfer-ended']) && event.succeeded) return null;
  if (isEvent(event, ['founding-waits']) && usualWaits.includes(event.why)) return null;
  if (event.type === 'snapshot-taken') return { kind: 'snapshot', text: ' took a snapshot' };
  if (event.type === 'snapshot-installed') {
    return { kind: 'logged', text: " installed the leader's snapshot" };
  }
  return { kind: 'logged', text: `: ${event.text}` };
}

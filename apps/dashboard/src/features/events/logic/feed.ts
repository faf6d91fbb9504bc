import type { ClusterView } from '../../../history/cluster/cluster-view.js';
import { allVoters } from '../../../history/cluster/configuration.js';
import type { Way } from '../../../history/faults/ways.js';
import type { History } from '../../../history/history.js';
import { byId } from '../../../history/node-order.js';
import type { Span } from '../../../history/recording/kept-record.js';
import type { Topic } from '../topics.js';
import { clusterEvents } from './cluster-events.js';
import type { EventContent, FeedEvent } from './feed-event.js';
import { type FeedLine, fold } from './fold.js';
import { logEvents } from './log-events.js';

export interface FeedFilter {
  readonly span: Span;
  /** null for all. */
  readonly nodes?: readonly string[] | null;
  readonly topics?: readonly Topic[] | null;
  readonly withDetails?: boolean;
}

/** What a sentence is made from. */
export type Statement = EventContent & {
  readonly nodes: readonly string[];
  readonly links: readonly Way[];
};

/** Older lines are left out, unless they are about a failure that still lasts. */
export const maxLines = 100;

/** What happened in a span of time, newest first. */
export function feedOf(history: History, filter: FeedFilter): FeedLine[] {
  const ofLogs = [...history.nodes.values()].flatMap((node) => logEvents(history, node));
  const events = [...clusterEvents(history), ...ofLogs]
    .filter((event) => matches(event, filter))
    .sort((one, other) => one.t - other.t || rankOf(one) - rankOf(other));
  return fold(events)
    .reverse()
    .filter(({ lastsUntil }, at) => at < maxLines || lastsUntil > filter.span.to);
}

/** The latest failure of a voter or a link that still lasts, while the cluster is not healthy. */
export function causeOf(
  lines: readonly FeedLine[],
  { at, verdict, configuration }: ClusterView,
): FeedLine | undefined {
  if (verdict.health === 'healthy') return undefined;
  const voters = allVoters(configuration);
  const lasting = lines.filter(
    ({ t, lastsUntil, counts }) =>
      t <= at && lastsUntil > at && voters.some((id) => counts.has(id)),
  );
  return lasting.find(({ content }) => content.kind !== 'stepped-down') ?? lasting[0];
}

export function statementOf({ content, counts, links }: FeedLine): Statement {
  return { ...content, links, nodes: [...counts.keys()].sort(byId) };
}

function matches(event: FeedEvent, { span, nodes, topics, withDetails }: FeedFilter): boolean {
  const { t, node, topic, content, links = [], lastsUntil = t } = event;
  if (t > span.to || Math.max(t, lastsUntil) < span.from) return false;
  if (content.kind === 'logged' && content.isDetail && withDetails !== true) return false;
  if (topics && !topics.some((one) => one === topic)) return false;
  const concerns = (id: string) =>
    id === node || links.some(({ from, to }) => id === from || id === to);
  return nodes?.some(concerns) ?? true;
}

/**
 * The order of events at the same time, which is usual in a simulation. Kinds that are not listed come first. A commit
 * can cause an append, but an append needs time until its commit. A user acts after what the page has shown.
 */
const lastKinds: readonly EventContent['kind'][] = [
  'committed',
  'effect',
  'stored',
  'caught-up',
  'healed',
  'fault',
  'appended',
  'members',
  'joint-ended',
  'process',
];

const rankOf = ({ content }: FeedEvent): number => lastKinds.indexOf(content.kind);

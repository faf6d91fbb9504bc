import { contactMs } from './cluster/leadership.js';
import { staleAfterMs } from './cluster/observation.js';
import type { TimedFrame } from './node-history.js';
import type { Received } from './received.js';
import { eventsOfType } from './timeline/reported-event.js';

const types = ['peer-connected', 'peer-disconnected', 'peer-lost', 'election-timeout'] as const;

/**
 * Whether a peer had missed a node by a past time, and later records show that the node's reports had ended. This page
 * can notice the loss after the whole election, so the nodes' own times count, and not the arrival of their reports.
 */
export function wasLost(history: Received, id: string, t: number): boolean {
  const node = history.nodes.get(id);
  const heard = node?.frames.at(t);
  const end = history.span?.to ?? t;
  if (!node || !heard || t >= end) return false;
  const sentAt = ({ frame }: TimedFrame) => history.clocks.timeOf(frame.run, frame.at);
  const missed = eventsOfType(history.events.between(sentAt(heard), t), types).findLast(
    ({ event }) =>
      event.type === 'election-timeout'
        ? event.lastLeader === id && ['timeout', 'disconnected'].includes(event.cause)
        : event.peer === id,
  );
  if (!missed || missed.event.type === 'peer-connected') return false;
  const isHeardByPeer = [...history.nodes.values()]
    .flatMap(({ frames }) => frames.at(t) ?? [])
    .some((one) => sentAt(one) - (contactMs(one.frame.status, id) ?? Infinity) > missed.t);
  if (isHeardByPeer) return false;

  const staleAt = (heard.until ?? heard.t) + staleAfterMs;
  const next = node.frames.between(t, end).find((one) => sentAt(one) > missed.t);
  if (next) return next.frame.run !== heard.frame.run || sentAt(next) > staleAt;
  return node.links.last?.link !== 'open' || end > staleAt;
}

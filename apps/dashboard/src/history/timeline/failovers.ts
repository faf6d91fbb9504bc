import type { ClusterView } from '../cluster/cluster-view.js';
import type { History } from '../history.js';
import { wasWatching } from '../received.js';
import type { Election } from './elections.js';
import { timelineOf } from './timeline.js';

/** An election that a node has won with the votes of others. */
export interface Failover extends Election {
  readonly until: number;
}

export const isFailover = (election: Election): election is Failover =>
  election.outcome === 'won' && (election.rounds.at(-1)?.votesNeeded ?? 0) > 1;

/** Nodes also report elections from before the page was opened or while it slept, but not their states and messages at that time. */
export const isRecorded = (history: History, { t, candidate }: Election): boolean =>
  history.nodes.get(candidate)?.frames.at(t) !== undefined && wasWatching(history, t);

/** The failover by which the working leader of a view was elected, if the page has recorded it. */
export function failoverOf(history: History, { at, availability }: ClusterView): Failover | null {
  const last = timelineOf(history)
    .elections.filter(isFailover)
    .findLast(({ until }) => until <= at);
  return last?.candidate === availability.leader && isRecorded(history, last) ? last : null;
}

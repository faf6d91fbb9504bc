import { type Received, wasWatching } from '../received.js';
import { isExit, type ProcessEvent } from './process-events.js';
import type { ReportedEvent } from './reported-event.js';

/** One node's time as leader of one term, as it reported. */
export interface Tenure {
  readonly key: string;
  readonly node: string;
  readonly term: number;
  readonly from: number;
  /** null while it leads. */
  readonly to: number | null;
  /** For example `higher-term` or `killed`; null while it leads, or if unknown. */
  readonly end: string | null;
}

export const tenureTypes = ['role-changed', 'stepped-down'] as const;

/** All leaders, oldest first. */
export function tenuresOf(
  history: Received,
  events: readonly ReportedEvent[],
  processEvents: readonly ProcessEvent[],
): Tenure[] {
  const stepDowns = events.flatMap(({ node, t, event }) =>
    event.type === 'stepped-down' ? [{ node, t, what: event.reason }] : [],
  );
  const restarts = processEvents.filter(({ what }) => isExit(what) || what === 'started');
  const ends = [...stepDowns, ...restarts].sort((one, other) => one.t - other.t);
  return beginningsOf(history, events).map((beginning, at, all) => {
    const { node, from } = beginning;
    const end = ends.find((one) => one.node === node && one.t >= from);
    if (end && end.what !== 'started') return { ...beginning, to: end.t, end: end.what };
    // No supervisor has reported its exit, so its last status counts.
    const { frames, links } = history.of(node);
    const goneBy = end?.t ?? (links.last?.link === 'closed' ? all[at + 1]?.from : undefined);
    if (goneBy === undefined) return { ...beginning, to: null, end: null };
    // A last status from before the browser's sleep does not show when the node ended.
    const replacedAt = Math.min(goneBy, all[at + 1]?.from ?? goneBy);
    const hasSlept = links.at(replacedAt)?.link === 'open' && !wasWatching(history, replacedAt);
    return {
      ...beginning,
      to: hasSlept ? replacedAt : (frames.at(goneBy)?.t ?? goneBy),
      end: null,
    };
  });
}

function beginningsOf(history: Received, events: readonly ReportedEvent[]) {
  const beginnings = events.flatMap(({ key, node, t, event }) =>
    event.type === 'role-changed' && event.role === 'leader'
      ? [{ key, node, term: event.term, from: t }]
      : [],
  );
  // The events of an election long ago are no longer kept.
  for (const { id: node, frames } of history.nodes.values()) {
    if (frames.first?.frame.status.role !== 'leader') continue;
    const { term } = frames.first.frame.status;
    if (beginnings.some((one) => one.node === node && one.term === term)) continue;
    beginnings.push({ key: `${node}/first`, node, term, from: frames.first.t });
  }
  return beginnings.sort((one, other) => one.from - other.from);
}

import type { History } from '../history.js';
import type { ProcessEvent } from './process-events.js';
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

export const tenureTypes = ['role-changed', 'stepped-down', 'stopping', 'failed'] as const;

interface End {
  readonly node: string;
  readonly t: number;
  readonly why: string | null;
}

/** All leaders, oldest first. */
export function tenuresOf(
  history: History,
  events: readonly ReportedEvent[],
  processEvents: readonly ProcessEvent[],
): Tenure[] {
  const ends = [...reportedEnds(events), ...endsOfProcesses(history, processEvents)].sort(
    (one, other) => one.t - other.t,
  );
  return [...reportedBeginnings(events), ...leadingAtFirst(history, events)]
    .map((beginning): Tenure => {
      const end = ends.find(
        ({ node, t, why }) =>
          node === beginning.node && (why === null ? t > beginning.from : t >= beginning.from),
      );
      return { ...beginning, to: end?.t ?? null, end: end?.why ?? null };
    })
    .sort((one, other) => one.from - other.from);
}

type Beginning = Omit<Tenure, 'to' | 'end'>;

function reportedBeginnings(events: readonly ReportedEvent[]): Beginning[] {
  return events.flatMap(({ key, node, t, event }) =>
    event.type === 'role-changed' && event.role === 'leader'
      ? [{ key, node, term: event.term, from: t }]
      : [],
  );
}

/** Leaders that were elected before the first record. */
function leadingAtFirst(history: History, events: readonly ReportedEvent[]): Beginning[] {
  return [...history.nodes.values()].flatMap(({ id, frames }): Beginning[] => {
    const first = frames.first;
    if (first?.frame.status.role !== 'leader') return [];
    const { term } = first.frame.status;
    const hasEvent = events.some(
      ({ node, t, event }) =>
        node === id && event.type === 'role-changed' && t <= first.t && event.term === term,
    );
    return hasEvent ? [] : [{ key: `${id}/first`, node: id, term, from: first.t }];
  });
}

function reportedEnds(events: readonly ReportedEvent[]): End[] {
  return events.flatMap(({ node, t, event }): End[] => {
    switch (event.type) {
      case 'stepped-down':
        return [{ node, t, why: event.reason }];
      case 'stopping':
        return [{ node, t, why: 'stopped' }];
      case 'failed':
        return [{ node, t, why: 'crashed' }];
      case 'role-changed':
        return event.role === 'leader' ? [] : [{ node, t, why: null }];
      default:
        return [];
    }
  });
}

function endsOfProcesses(history: History, processEvents: readonly ProcessEvent[]): End[] {
  return processEvents.flatMap(({ node, t, what }, at): End[] => {
    if (what === 'killed' || what === 'crashed' || what === 'stopped') {
      return [{ node, t, why: what }];
    }
    // If its exit was not reported, its last record before the restart counts.
    const last = what === 'started' ? history.of(node).frames.at(t)?.t : undefined;
    const exit = processEvents.slice(0, at).findLast((one) => one.node === node)?.how ?? null;
    return last === undefined || exit !== null ? [] : [{ node, t: last, why: null }];
  });
}

import type { History } from '../history.js';
import type { Turn } from './lives.js';
import type { Told } from './told.js';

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
  events: readonly Told[],
  turns: readonly Turn[],
): Tenure[] {
  const ends = [...endsTold(events), ...endsOfProcesses(history, turns)].sort(
    (one, other) => one.t - other.t,
  );
  return [...beginningsTold(events), ...leadingAtFirst(history, events)]
    .map((beginning): Tenure => {
      const end = ends.find(({ node, t }) => node === beginning.node && t > beginning.from);
      return { ...beginning, to: end?.t ?? null, end: end?.why ?? null };
    })
    .sort((one, other) => one.from - other.from);
}

type Beginning = Omit<Tenure, 'to' | 'end'>;

function beginningsTold(events: readonly Told[]): Beginning[] {
  return events.flatMap(({ key, node, t, event }) =>
    event.type === 'role-changed' && event.role === 'leader'
      ? [{ key, node, term: event.term, from: t }]
      : [],
  );
}

/** Leaders that were elected before the first record. */
function leadingAtFirst(history: History, events: readonly Told[]): Beginning[] {
  return [...history.nodes.values()].flatMap(({ id, frames }): Beginning[] => {
    const first = frames.first;
    if (first?.frame.status.role !== 'leader') return [];
    const { term } = first.frame.status;
    const told = events.some(
      ({ node, t, event }) =>
        node === id && event.type === 'role-changed' && t <= first.t && event.term === term,
    );
    return told ? [] : [{ key: `${id}/first`, node: id, term, from: first.t }];
  });
}

function endsTold(events: readonly Told[]): End[] {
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

function endsOfProcesses(history: History, turns: readonly Turn[]): End[] {
  return turns.flatMap(({ node, t, what }): End[] => {
    if (what === 'killed' || what === 'crashed' || what === 'stopped') {
      return [{ node, t, why: what }];
    }
    // Its exit was not reported: its last record before the restart counts.
    const last = what === 'started' ? history.of(node).frames.at(t)?.t : undefined;
    return last === undefined ? [] : [{ node, t: last, why: null }];
  });
}

import type { ReportedEvent } from './reported-event.js';

/** A node has learned who leads a term, which may be the node itself. */
export interface KnownLeader {
  readonly key: string;
  readonly t: number;
  readonly node: string;
  readonly leader: string;
  readonly term: number;
}

export const knownLeaderTypes = ['leader-changed'] as const;

/** @param events in the order of their times */
export function knownLeadersOf(events: readonly ReportedEvent[]): KnownLeader[] {
  return events.flatMap(({ key, t, node, event }) => {
    if (event.type !== 'leader-changed') return [];
    const { leader, term } = event;
    if (leader === null) return [];
    return [{ key, t, node, leader, term }];
  });
}

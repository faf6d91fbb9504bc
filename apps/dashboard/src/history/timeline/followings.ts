import type { Told } from './told.js';

/** A node that began to follow a leader. */
export interface Following {
  readonly key: string;
  readonly t: number;
  readonly node: string;
  readonly leader: string;
  readonly term: number;
}

export const followingTypes = ['leader-changed'] as const;

/** @param events in the order of their times */
export function followingsOf(events: readonly Told[]): Following[] {
  return events.flatMap(({ key, t, node, event }) => {
    if (event.type !== 'leader-changed') return [];
    const { leader, term } = event;
    if (leader === null || leader === node) return [];
    return [{ key, t, node, leader, term }];
  });
}

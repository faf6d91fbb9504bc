import type { ReportedEvent } from './reported-event.js';

export interface MemberOf {
  readonly id: string;
  readonly role: 'voter' | 'learner';
}

/** A configuration of the cluster, as first reported. */
export interface MembershipChange {
  readonly key: string;
  readonly t: number;
  /** The node that reported it first. */
  readonly node: string;
  readonly index: number;
  /** When the first node reported it as committed; null until then. */
  readonly committedAt: number | null;
  readonly members: readonly MemberOf[];
  /** Whether it is a joint configuration. */
  readonly joint: boolean;
}

export const membershipTypes = ['configuration-changed'] as const;

/** Each configuration once, oldest first. @param events in the order of their times */
export function membershipsOf(events: readonly ReportedEvent[]): MembershipChange[] {
  const all = new Map<string, MembershipChange>();
  for (const { key, t, node, event } of events) {
    if (event.type !== 'configuration-changed') continue;
    const { configuration } = event;
    const index = configuration.index;
    const committedAt = event.committed ? t : null;
    const members = configuration.members.map(({ id, role }) => ({ id, role }));
    // An uncommitted configuration may have been replaced at the same index.
    const name = `${index}: ${members.map(({ id, role }) => `${id} ${role}`).join()}`;
    const known = all.get(name);
    const joint = configuration.outgoing !== null;
    all.set(
      name,
      known
        ? { ...known, committedAt: known.committedAt ?? committedAt }
        : { key, t, node, index, committedAt, members, joint },
    );
  }
  return [...all.values()];
}

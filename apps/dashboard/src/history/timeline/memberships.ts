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
  readonly members: readonly MemberOf[];
  /** Whether it is a joint configuration. */
  readonly joint: boolean;
  /** Whether a recovery made it. The members that it lacks were not removed, but will rejoin. */
  readonly isRecovery?: boolean;
}

export const membershipTypes = ['configuration-changed'] as const;

/** Each configuration once, oldest first. @param events in the order of their times */
export function membershipsOf(events: readonly ReportedEvent[]): MembershipChange[] {
  const all = new Map<string, MembershipChange>();
  let committedIndex = 0;
  for (const { key, t, node, event } of events) {
    if (event.type !== 'configuration-changed') continue;
    const { configuration } = event;
    const index = configuration.index;
    const members = configuration.members.map(({ id, role }) => ({ id, role }));
    // An uncommitted configuration may have been replaced at the same index.
    const name = `${index}: ${members.map(({ id, role }) => `${id} ${role}`).join()}`;
    // A node that catches up reports configurations of the past. That of a restored backup has no members.
    if (index < committedIndex || members.length === 0) continue;
    if (event.committed) committedIndex = Math.max(committedIndex, index);
    const joint = configuration.outgoing !== null;
    if (!all.has(name)) all.set(name, { key, t, node, index, members, joint });
  }
  return [...all.values()];
}

export type MemberChanges = Record<'added' | 'removed' | 'promoted' | 'demoted', readonly string[]>;

/** The differences between two configurations. */
export function memberChanges(before: MembershipChange, after: MembershipChange): MemberChanges {
  const roles = new Map(before.members.map(({ id, role }) => [id, role]));
  const ids = (test: (member: MemberOf) => boolean) =>
    after.members.filter(test).map(({ id }) => id);
  return {
    added: ids(({ id }) => !roles.has(id)),
    removed: [...roles.keys()].filter((id) => !after.members.some((member) => member.id === id)),
    promoted: ids(({ id, role }) => role === 'voter' && roles.get(id) === 'learner'),
    demoted: ids(({ id, role }) => role === 'learner' && roles.get(id) === 'voter'),
  };
}

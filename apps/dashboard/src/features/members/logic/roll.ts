import type { Member } from '@quorate/contract';
import type { ClusterView, NodeView } from '../../../history/cluster/cluster-view.js';
import { type CatchUp, catchUpOf } from '../../../history/cluster/catch-up.js';

/** One member, with its importance for the quorum. */
export interface RollEntry {
  readonly member: Member;
  /** `leaving`: a voter of the old configuration only, while two are in force. */
  readonly part: Member['role'] | 'leaving';
  readonly node: NodeView | null;
  /** Its replication progress; null for the leader, and without a leader. */
  readonly catchUp: CatchUp | null;
  /** Up and, while there is a leader, following it. */
  readonly works: boolean;
  /** Whether the quorum is lost if this member fails. */
  readonly needed: boolean;
}

/** All members, those that are leaving at the end. */
export function rollOf(view: ClusterView): RollEntry[] {
  const { configuration, nodes, availability } = view;
  const leader = nodes.find((node) => node.leads)?.status ?? null;
  const entry = (member: Member, part: RollEntry['part']): RollEntry => {
    const progress = leader?.peers.find(({ id }) => id === member.id);
    return {
      member,
      part,
      node: nodes.find(({ id }) => id === member.id) ?? null,
      catchUp: leader && progress ? catchUpOf(progress, leader.commitIndex) : null,
      works: availability.majorities.some(({ working }) => working.includes(member.id)),
      needed: availability.critical.includes(member.id),
    };
  };
  return [
    ...configuration.members.map((member) => entry(member, member.role)),
    ...configuration.leaving.map((member) => entry(member, 'leaving')),
  ];
}

import type { MemberChange } from '@quorate/contract';
import type { ClusterView } from '../../history/cluster/cluster-view.js';
import { type Electorate, majorityOf, toleranceOf } from '../../history/cluster/quorum.js';

/** The quorum of a cluster at one time. */
export interface Standing {
  readonly voters: readonly string[];
  /** Voters that are up and, while there is a leader, follow it. */
  readonly working: readonly string[];
  /** Voters needed for a decision. */
  readonly quorum: number;
  /** Further voters that may fail; negative if the quorum is lost. */
  readonly tolerance: number;
  readonly leader: string | null;
}

/** The state before and after an action. */
export interface WhatIf {
  readonly before: Standing;
  readonly after: Standing;
}

export function standingOf({ configuration, leadership, verdict }: ClusterView): Standing {
  return standing(configuration.electorate, verdict.working, leadership.leader);
}

/** The effect of losing nodes: killed, stopped, paused or cut off. */
export function ifDown(view: ClusterView, gone: readonly string[]): WhatIf {
  const before = standingOf(view);
  const working = before.working.filter((id) => !gone.includes(id));
  return { before, after: standing(view.configuration.electorate, working, before.leader) };
}

/** The effect of a committed membership change. Added nodes count as live, and as voters unless they stay learners. */
export function ifMembers(view: ClusterView, changes: readonly MemberChange[]): WhatIf {
  const before = standingOf(view);
  const voters = new Set(before.voters);
  const up = new Set(before.working);
  for (const { id } of view.nodes.filter(({ liveness }) => liveness === 'live')) up.add(id);
  // A live voter that does not follow the leader will not follow it after the change either.
  for (const id of before.voters) if (!before.working.includes(id)) up.delete(id);
  for (const change of changes) {
    const { type, id } = change;
    if (type === 'promote' || (type === 'add' && change.learner !== true)) voters.add(id);
    if (type === 'demote' || type === 'remove') voters.delete(id);
    if (type === 'add') up.add(id);
  }
  return { before, after: standing([[...voters]], [...up], before.leader) };
}

/** The effect of a leadership transfer. */
export function ifLed(view: ClusterView, leader: string): WhatIf {
  const before = standingOf(view);
  return { before, after: { ...before, leader } };
}

export function standing(
  electorate: Electorate,
  working: readonly string[],
  leader: string | null,
): Standing {
  const voters = electorate[0] ?? [];
  const tolerance = toleranceOf(electorate, working);
  const leads = leader !== null && working.includes(leader) && voters.includes(leader);
  return {
    voters,
    working: working.filter((id) => voters.includes(id)),
    quorum: majorityOf(voters.length),
    tolerance,
    // A leader steps down when no quorum answers it.
    leader: leads && tolerance >= 0 ? leader : null,
  };
}

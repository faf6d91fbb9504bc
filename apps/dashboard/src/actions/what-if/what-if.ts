import type { MemberChange } from '@quorate/contract';
import { type Availability, availabilityOf } from '../../history/cluster/availability.js';
import type { ClusterView } from '../../history/cluster/cluster-view.js';
import {
  ledBy,
  type Topology,
  withoutLinks,
  withoutServers,
} from '../../history/cluster/topology.js';
import type { LinkRule } from '../../history/faults/ways.js';

/** The cluster before and after an action. */
export interface WhatIf {
  readonly before: Availability;
  readonly after: Availability;
}

/** The effect of losing nodes: killed, stopped or paused. */
export function ifDown(view: ClusterView, ids: readonly string[]): WhatIf {
  return whatIf(view, (topology) => withoutServers(topology, ids));
}

/** The effect of further faults. A flapping link counts as cut, because it is not reliable. */
export function ifLinks(rules: readonly LinkRule[], view: ClusterView): WhatIf {
  const cuts = rules.filter(({ effect }) =>
    effect.type === 'loss' ? effect.chance === 1 : effect.type !== 'delay',
  );
  return whatIf(view, (topology) => withoutLinks(topology, cuts));
}

/** The effect of a leadership transfer. */
export function ifTransferred(view: ClusterView, leader: string): WhatIf {
  return whatIf(view, (topology) => ({ ...topology, leader }));
}

/** The effect of a committed membership change. Added nodes count as connected, and as voters unless they stay learners. */
export function ifMembers(view: ClusterView, changes: readonly MemberChange[]): WhatIf {
  const voters = new Set(view.configuration.voters);
  for (const change of changes) {
    const { type, id } = change;
    if (type === 'promote' || (type === 'add' && change.learner !== true)) voters.add(id);
    if (type === 'demote' || type === 'remove') voters.delete(id);
  }
  const electorate = [[...voters]];
  return whatIf(view, ({ servers, leader }) => {
    const ids = servers.map(({ id }) => id);
    const added = changes
      .filter(({ type, id }) => type === 'add' && !ids.includes(id))
      .map(({ id }) => id);
    // The others may be behind a partition.
    const [near = []] = view.availability.groups;
    const all = [...servers, ...added.map((id) => ({ id, reaches: near, logRank: 0 }))];
    return {
      electorate,
      leader: leader !== null && voters.has(leader) ? leader : null,
      servers: all.map((server) => {
        const isNear = [...near, ...added].includes(server.id);
        return { ...server, electorate, reaches: [...server.reaches, ...(isNear ? added : [])] };
      }),
    };
  });
}

function whatIf(
  { topology, availability }: ClusterView,
  change: (now: Topology) => Topology,
): WhatIf {
  // Entries that are on their way to a follower should not change the preview.
  const leader = topology.servers.find(({ id }) => id === availability.leader);
  const now = leader ? ledBy(topology, leader) : topology;
  return { before: availability, after: availabilityOf(change(now)) };
}

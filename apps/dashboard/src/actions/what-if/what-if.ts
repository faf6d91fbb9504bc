import { type Availability, availabilityOf } from '../../history/cluster/availability.js';
import type { ClusterView } from '../../history/cluster/cluster-view.js';
import {
  ledBy,
  type Topology,
  withoutLinks,
  withoutServers,
} from '../../history/cluster/topology.js';
import type { LinkRule } from '../../history/faults/link-directions.js';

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

/** The effect of a leadership transfer. @param down nodes that count as down afterwards */
export function ifTransferred(
  view: ClusterView,
  leader: string,
  down: readonly string[] = [],
): WhatIf {
  return whatIf(view, (topology) => ({ ...withoutServers(topology, down), leader }));
}

/** The effect of a committed change that gives a member a vote, or takes it away. */
export function ifVotes(view: ClusterView, id: string, hasVote: boolean): WhatIf {
  const voters = new Set(view.configuration.voters);
  if (hasVote) voters.add(id);
  else voters.delete(id);
  const electorate = [[...voters]];
  return whatIf(view, ({ servers, leader }) => ({
    electorate,
    leader: leader !== null && voters.has(leader) ? leader : null,
    servers: servers.map((server) => ({ ...server, electorate })),
  }));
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

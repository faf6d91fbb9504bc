import type { NodeStatus } from '@quorate/contract';
import { reachability } from '../faults/reachability.js';
import type { LinkDirection } from '../faults/link-directions.js';
import { configurationOf, type Configuration } from './configuration.js';
import { isConnected, type Leadership } from './leadership.js';
import type { NodeView } from './node-view.js';
import { mayBeRunning } from './observation.js';
import type { Electorate } from './quorum.js';

/** A member that runs, and can store votes and entries. */
export interface Server {
  readonly id: string;
  /** The servers that receive its requests and can answer them, itself included. */
  readonly reaches: readonly string[];
  /** The voters of the configuration in its own log. */
  readonly electorate: Electorate;
  /** Higher for a log that is more up to date (paper §5.4.1). */
  readonly logRank: number;
}

/** Everything that decides whether a cluster can commit. */
export interface Topology {
  readonly servers: readonly Server[];
  /** The voters of the newest configuration. */
  readonly electorate: Electorate;
  /** The node that claims to lead the highest term. */
  readonly leader: string | null;
}

/** What the nodes have reported. */
export interface Reports {
  /** Sorted by id, n2 before n10. */
  readonly nodes: readonly NodeView[];
  readonly configuration: Configuration;
  readonly leadership: Leadership;
}

export function topologyOf(reports: Reports): Topology {
  const { electorate } = reports.configuration;
  const usable = reports.nodes.filter((node) => isUsable(node, reports));
  const servers = usable.map((node): Server => {
    const status = node.liveness === 'live' ? node.status : null;
    return {
      id: node.id,
      reaches: usable.filter((peer) => !failsToReach(node, peer, reports)).map(({ id }) => id),
      electorate: status ? configurationOf(status).electorate : electorate,
      logRank: usable.filter((peer) => !hasNewerLog(peer.status, status)).length,
    };
  });
  const { leader } = reports.leadership;
  return withoutLinks({ servers, electorate, leader }, cutLinks(reports));
}

/** A request needs an answer, so a cut in one direction breaks both. */
export function withoutLinks(topology: Topology, cuts: readonly LinkDirection[]): Topology {
  const servers = topology.servers.map((server) => {
    const lost = [
      ...cuts.filter(({ from }) => from === server.id).map(({ to }) => to),
      ...cuts.filter(({ to }) => to === server.id).map(({ from }) => from),
    ];
    return { ...server, reaches: server.reaches.filter((id) => !lost.includes(id)) };
  });
  return { ...topology, servers };
}

export function withoutServers(topology: Topology, ids: readonly string[]): Topology {
  const servers = topology.servers
    .filter(({ id }) => !ids.includes(id))
    .map((server) => ({ ...server, reaches: server.reaches.filter((id) => !ids.includes(id)) }));
  return { ...topology, servers };
}

/** The topology after a leader has replicated a new entry to all servers that it reaches. */
export function ledBy(topology: Topology, { id, reaches, electorate }: Server): Topology {
  const logRank = Math.max(...topology.servers.map((server) => server.logRank)) + 1;
  const servers = topology.servers.map((server) =>
    reaches.includes(server.id) ? { ...server, electorate, logRank } : server,
  );
  return { servers, electorate, leader: id };
}

function isUsable(node: NodeView, { nodes, configuration, leadership }: Reports): boolean {
  const { id, liveness, membership, status } = node;
  if (membership === 'blank') {
    // Initial members are blank until the founder, whose log has one entry, has reached them.
    const isBootstrapping = nodes.every((one) => (one.status?.lastIndex ?? 0) <= 1);
    return isBootstrapping && liveness === 'live' && configuration.voters.includes(id);
  }
  if (membership !== 'voter' && membership !== 'learner' && !node.leads) return false;
  if (node.isLost || isStalled(id, nodes)) return false;
  if (liveness === 'live') return !status?.storageFault && !status?.rolledBack.includes(id);
  if (leadership.confirmed) return leadership.heardByPeers.includes(id);
  // Reports are late on a busy machine. Peers close their connections to a node that has really stopped.
  return (
    mayBeRunning(liveness) &&
    nodes.some((peer) => peer.liveness === 'live' && peer.status && isConnected(peer.status, id))
  );
}

/** Whether the leader reports that this follower responds to heartbeats, but stores no entries. */
export const isStalled = (id: string, nodes: readonly NodeView[]): boolean =>
  nodes.some(
    ({ leads, liveness, status }) => leads && liveness === 'live' && status?.stalled?.includes(id),
  );

/** Finds what no injected fault shows, such as a real partition. */
function failsToReach(node: NodeView, peer: NodeView, { nodes, leadership }: Reports): boolean {
  if (node === peer) return false;
  const mustFollow = node.leads && leadership.confirmed && peer.membership === 'voter';
  if (mustFollow && !leadership.agreeing.includes(peer.id)) return true;
  if (node.isReconnecting || peer.isReconnecting) return false;
  if (node.liveness === 'live') return hasLost(node, peer);
  if (peer.liveness === 'live') return hasLost(peer, node);
  // Neither reports to this page, so a third node must reach both.
  return nodes.every((one) => one.liveness !== 'live' || hasLost(one, node) || hasLost(one, peer));
}

export const hasLost = ({ status }: NodeView, peer: NodeView): boolean =>
  status?.connections.some(
    ({ id, connected, error }) => id === peer.id && !connected && error !== null,
  ) ?? false;

/** A flapping link counts as cut, except while it connects the leader with a follower. */
function cutLinks(reports: Reports): LinkDirection[] {
  const { leader, agreeing } = reports.leadership;
  return reachability(reports).filter(({ from, to, state }) => {
    const isInUse =
      [from, to].every((id) => agreeing.includes(id)) && (from === leader || to === leader);
    return state === 'cut' || (state === 'flapping' && !isInUse);
  });
}

function hasNewerLog(one: NodeStatus | null, other: NodeStatus | null): boolean {
  if (!one || !other) return false;
  return (one.lastTerm - other.lastTerm || one.lastIndex - other.lastIndex) > 0;
}

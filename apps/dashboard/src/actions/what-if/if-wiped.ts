import type { ClusterView } from '../../history/cluster/cluster-view.js';
import { allVoters, isListed } from '../../history/cluster/configuration.js';
import type { NodeView } from '../../history/cluster/node-view.js';
import { clusterInVolume, isLostPermanently } from '../../history/cluster/volumes.js';
import { ifDown } from './what-if.js';

/** The effect of losing a node's volume. */
export interface AfterWipe {
  /**
   * - `nothing`: the volume is empty already
   * - `no-member`: the cluster does not need it
   * - `replaced`: it holds a cluster whose recovered or restored successor serves
   * - `refill`: the others have a quorum, and send the data again
   * - `refill-later`: the same, once they are back
   * - `needs-joined`: the same, but only with voters that were started by hand, and are not working
   * - `quorum-lost`: some have the data, but too few voters ever to elect a leader
   * - `data-lost`: it is the last copy
   * - `may-be-last`: no other copy is known, but the page cannot see every volume
   * - `unknown`: others have the data, but it is not known who votes
   */
  readonly outcome:
    | 'nothing'
    | 'no-member'
    | 'replaced'
    | 'refill'
    | 'refill-later'
    | 'needs-joined'
    | 'quorum-lost'
    | 'data-lost'
    | 'may-be-last'
    | 'unknown';
  /** The other nodes that are known to have the data. A removed node's old copy does not count. */
  readonly holders: readonly string[];
  /** The voters that were started by hand, and are not working. */
  readonly awaited: readonly string[];
}

export function ifWiped(node: NodeView, view: ClusterView): AfterWipe {
  const clusterId = clusterInVolume(node);
  const others = view.nodes.filter(
    ({ id, membership }) => id !== node.id && membership !== 'removed',
  );
  const holders = others
    .filter((other) => {
      const held = clusterInVolume(other);
      return held !== null && held === (clusterId ?? view.configuration.clusterId);
    })
    .map(({ id }) => id);
  const awaited = allVoters(view.configuration).filter(
    (id) =>
      !view.topology.servers.some((server) => server.id === id) &&
      !view.nodes.some((other) => other.id === id && other.process !== null),
  );
  const facts = { holders, awaited };
  if (clusterId === null) return { outcome: 'nothing', ...facts };
  if (isReplaced(node, view)) return { outcome: 'replaced', ...facts };
  if (holders.length > 0) return { outcome: outcomeBesideCopies(node, view, awaited), ...facts };
  const isUnsure = others.some((other) => clusterInVolume(other) === undefined);
  return { outcome: isUnsure ? 'may-be-last' : 'data-lost', ...facts };
}

/**
 * A cluster that was bootstrapped under the same names has none of the data, and is no successor.
 */
function isReplaced(node: NodeView, { nodes, leadership }: ClusterView): boolean {
  const held = clusterInVolume(node);
  const { clusterId, firstClusterId } = nodes.find(({ leads }) => leads)?.status ?? {};
  const isSuccessor = leadership.confirmed && ![held, firstClusterId].includes(clusterId);
  return isSuccessor && firstClusterId === (node.status?.firstClusterId ?? held);
}

function outcomeBesideCopies(
  node: NodeView,
  view: ClusterView,
  awaited: readonly string[],
): AfterWipe['outcome'] {
  if (node.membership === 'removed') return 'no-member';
  // Only a leader is sure to know all members.
  if (!isListed(node.id, view.configuration)) {
    return view.leadership.confirmed ? 'no-member' : 'unknown';
  }
  if (isLostPermanently(view, [node.id])) return 'quorum-lost';
  if (isLostPermanently(view, [node.id, ...awaited])) return 'needs-joined';
  return ifDown(view, [node.id]).after.outage === null ? 'refill' : 'refill-later';
}

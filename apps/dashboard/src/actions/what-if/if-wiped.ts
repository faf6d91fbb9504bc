import type { ClusterView } from '../../history/cluster/cluster-view.js';
import type { NodeView } from '../../history/cluster/node-view.js';
import { clusterInVolume, isLostPermanently } from '../../history/cluster/volumes.js';
import { ifDown } from './what-if.js';

/** The effect of losing a node's volume. */
export interface AfterWipe {
  /**
   * - `nothing`: the volume is empty already
   * - `no-member`: the cluster does not need it
   * - `refill`: the others have a quorum, and send the data again
   * - `refill-later`: the same, once they are back
   * - `quorum-lost`: some have the data, but too few voters ever to elect a leader
   * - `data-lost`: it is the last copy
   * - `unknown`: others have the data, but no node has reported who votes
   */
  readonly outcome:
    | 'nothing'
    | 'no-member'
    | 'refill'
    | 'refill-later'
    | 'quorum-lost'
    | 'data-lost'
    | 'unknown';
  /** The other nodes with the same cluster's data. A removed node has only an old copy, and does not count. */
  readonly holders: readonly string[];
}

export function ifWiped(node: NodeView, view: ClusterView): AfterWipe {
  const clusterId = clusterInVolume(node);
  const holders = view.nodes
    .filter((other) => other.id !== node.id && other.membership !== 'removed')
    .filter((other) =>
      [undefined, clusterId ?? view.configuration.clusterId].includes(clusterInVolume(other)),
    )
    .map(({ id }) => id);
  return { outcome: outcomeOf(node, holders, view), holders };
}

function outcomeOf(
  node: NodeView,
  holders: readonly string[],
  view: ClusterView,
): AfterWipe['outcome'] {
  if (clusterInVolume(node) === null) return 'nothing';
  if (holders.length === 0) return 'data-lost';
  if (node.membership === 'removed' || node.membership === 'outsider') return 'no-member';
  if (view.configuration.members.length === 0) return 'unknown';
  if (isLostPermanently(view, [node.id])) return 'quorum-lost';
  return ifDown(view, [node.id]).after.outage === null ? 'refill' : 'refill-later';
}

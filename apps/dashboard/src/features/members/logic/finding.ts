import type { Probed } from '@quorate/contract';
import type { ClusterView } from '../../../history/cluster/cluster-view.js';

/**
 * What it means for the cluster that this node answers at an address:
 * - `blank`: it belongs to no cluster, and can join
 * - `emptied`: a member that lost its volume: it joins again as if new
 * - `returning`: of this cluster, and no member now: it can join again
 * - `moved`: a member that answers elsewhere than its address says: joining changes the address
 * - `member`: a member already, at this address
 * - `duplicate-id`: blank, under the id of a member that runs elsewhere
 * - `foreign`: of another cluster
 */
export type Finding =
  | 'blank'
  | 'emptied'
  | 'returning'
  | 'moved'
  | 'member'
  | 'duplicate-id'
  | 'foreign';

/** Findings that allow a node to join. */
export const joinable: readonly Finding[] = ['blank', 'emptied', 'returning', 'moved'];

/** @param address where it was found */
export function findingOf(probed: Probed, address: string, view: ClusterView): Finding {
  const { members, clusterId } = view.configuration;
  if (probed.clusterId !== null && probed.clusterId !== clusterId) return 'foreign';
  const member = members.find(({ id }) => id === probed.id);
  if (!member) return probed.clusterId === null ? 'blank' : 'returning';
  if (probed.clusterId === null) {
    const isRunning = view.nodes.some(
      ({ id, liveness, membership }) =>
        id === probed.id && liveness === 'live' && membership !== 'blank',
    );
    return isRunning ? 'duplicate-id' : 'emptied';
  }
  return member.address === address ? 'member' : 'moved';
}

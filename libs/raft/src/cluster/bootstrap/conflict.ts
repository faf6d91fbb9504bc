import type { Claimant } from '../../storage/log-store.js';
import { howToMove } from '../../transport/handshake.js';
import type { ClusterIdentity } from '../cluster-identity.js';
import { howToForget } from './obstacle.js';

/** If the old cluster just resumed, its fencing tokens would fall, and no client would return. */
const recoverOld = "stop the old cluster's nodes, and run `quorate recover` on one of them";

/** The claimant that an operator must hear of first. A successor outlasts all other claimants. */
export function mainClaimant(claimants: readonly Claimant[]): Claimant | undefined {
  return claimants.find(({ kind }) => kind === 'successor') ?? claimants[0];
}

/** Tells the operator why this node does not serve, and what to do. null without claimants. */
export function describeConflict(
  { id, address: ownAddress }: ClusterIdentity,
  claimants: readonly Claimant[],
): string | null {
  const main = mainClaimant(claimants);
  if (main === undefined) return null;
  const { clusterId: other, nodeId, address } = main;
  switch (main.kind) {
    case 'successor':
      return (
        `${id} does not serve, because a recovery or a restore has replaced its cluster with the cluster ${other}, which has ${nodeId} at ${address ?? 'an unknown address'}. ` +
        `Nothing was deleted. If that cluster is only a copy, as in a restore drill, stop the copy, and correct the address of ${nodeId} in each list of initial members (RAFT_INITIAL_MEMBERS). ` +
        `Then, on each node that reports this: ${howToForget('the node', other)}. ` +
        `Otherwise, join the new cluster: stop ${id} and move its volume aside, because it may have writes that the new cluster lacks. ` +
        `Start ${id} with an empty volume and without RAFT_BOOTSTRAP, and run \`quorate members add ${id} ${ownAddress}\` on the new cluster. ` +
        `Only if the new cluster is gone or has stopped too, you can keep the old data instead: ${recoverOld}. ` +
        'If no client has used the new cluster, the steps for a copy are enough.'
      );
    case 'predecessor':
    case 'witness':
      return (
        `${id} does not serve, because its cluster has replaced the cluster ${other}, but that cluster has been seen with a leader since. ` +
        `If ${id} is only a copy, as in a restore drill, stop it. Otherwise ` +
        'both may have acknowledged writes, so decide whose data to keep. ' +
        `To keep the new cluster, on each node that reports this: ${howToForget('the node', other)}. If the old cluster still serves, stop its nodes first. ` +
        `To keep the old data, ${recoverOld}. ` +
        'Then keep copies of the volumes of all nodes that still do not serve, start those with empty volumes, and add them.'
      );
    default: {
      const others = claimants.map((each) => each.nodeId).join(' and ');
      return (
        `${id} does not serve, because there is a second cluster, ${other}, with ${others}. Decide whose data to keep. ` +
        `${howToMove(id, other)}. To keep the cluster of ${id}, stop ${others}, keep copies of their volumes, and start each with an empty volume. ` +
        `If the second cluster is permanently gone, ${howToForget(id, other)}.`
      );
    }
  }
}

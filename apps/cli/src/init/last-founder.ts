import type { Member } from '@quorate/contract';
import { messageOf } from '../errors.js';
import type { Change } from './node-folder.js';
import { findNode, peerAddressOf, type Plan } from './plan.js';

/**
 * Empty nodes that list only each other found a cluster, beside the retired nodes that still run. So the list must keep a
 * node that has the data. Of an added or moved node, only the cluster knows that.
 * @param members asks the running cluster
 */
export async function checkKeepsMember(
  { before, after }: Change,
  members: () => Promise<readonly Member[]>,
): Promise<void> {
  if (after.retired.length === 0 || after.nodes.some(({ initial }) => initial)) return;
  if (before.nodes.every((node) => lists(after, node.id, peerAddressOf(node)))) return;
  const ids = after.nodes.map(({ id }) => id).join(', ');
  const danger = `Only added or moved nodes would remain (${ids}). Unless one of them is a voter, they could found a second cluster`;
  const present = await members().catch((cause: unknown) => {
    throw new Error(
      `${danger}, and the cluster cannot be asked, so no file was written: ${messageOf(cause)} If the cluster runs, load client.sh. If it is lost for good and you restore a backup, add --cluster-is-gone.`,
      { cause },
    );
  });
  const keepsVoter = present.some(
    ({ id, address, role }) => role === 'voter' && lists(after, id, address),
  );
  const keepsAll = present.every(
    ({ id, address }) => lists(before, id, address) && findNode(after, id) !== undefined,
  );
  if (keepsVoter || (present.length > 0 && keepsAll)) return;
  throw new Error(
    `${danger}. Nothing was changed. First start a remaining node at its new address, and make it a voter. Then retire or move the others. If this cluster will never run again, stop its nodes and add --cluster-is-gone.`,
  );
}

function lists({ nodes }: Plan, id: string, address: string): boolean {
  return nodes.some((node) => node.id === id && peerAddressOf(node) === address);
}

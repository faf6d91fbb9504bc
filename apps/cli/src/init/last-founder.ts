import type { Member } from '@quorate/contract';
import { messageOf } from '../errors.js';
import type { Change } from './node-folder.js';
import { peerAddressOf } from './plan.js';

/**
 * Empty nodes that list only each other found a cluster, so the list must keep a node that has the data. Of a node from
 * `--add`, only the cluster knows that.
 * @param members asks the running cluster
 */
export async function checkKeepsMember(
  { before, after }: Change,
  members: () => Promise<readonly Member[]>,
): Promise<void> {
  if (after.retired.length === before.retired.length) return;
  if (after.nodes.some(({ initial }) => initial)) return;
  const ids = after.nodes.map(({ id }) => id).join(', ');
  const danger = `Only nodes from --add would remain (${ids}). Unless one of them is a voter, they could found a second cluster`;
  const present = await members().catch((cause: unknown) => {
    throw new Error(
      `${danger}, and the cluster cannot be asked: ${messageOf(cause)} Nothing was changed. Load client.sh. If all machines are lost, use --move instead.`,
      { cause },
    );
  });
  const keepsVoter = present.some(({ id, address, role }) =>
    after.nodes.some(
      (node) => role === 'voter' && node.id === id && peerAddressOf(node) === address,
    ),
  );
  if (keepsVoter) return;
  throw new Error(
    `${danger}. Nothing was changed. Use --add alone, start the new nodes and add them to the cluster. Then use --retire.`,
  );
}

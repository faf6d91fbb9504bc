import type { NodeId } from '../core/entry.js';
import { partsOf, type RaftNode } from './raft-node.js';

/**
 * Lets members compare a setting that must stay out of the log. The node gives this digest in all its handshakes from now
 * on, and asks each connected member for its digest.
 * @returns the digests of the members that have answered with a digest
 */
export async function exchangeDigests<Result>(
  node: RaftNode<Result>,
  own: string,
): Promise<ReadonlyMap<NodeId, string>> {
  const { identity, peers, membership } = partsOf(node);
  identity.digest = own;
  const digests = new Map<NodeId, string>();
  // The handshake of an open connection may be older than the digest, so this opens a new connection.
  const answers = peers.connected().map(async ({ id, address, incarnation }) => {
    const { digest, incarnation: answering } = await membership.probe(address);
    if (digest !== undefined && answering === incarnation) digests.set(id, digest);
  });
  await Promise.allSettled(answers);
  return digests;
}

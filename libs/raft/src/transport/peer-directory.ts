import type { NodeId } from '../core/entry.js';
import type { HelloRefusal, Probe, Verdict } from './handshake.js';
import type { LocalIdentity } from './hello-parts.js';

/**
 * The current addresses of a node's peers. A transport that uses it finds peers that have moved, and rejects
 * nodes that run on copies of their data. Without it, a peer is only dialled at the address from `setPeers`.
 */
export interface PeerDirectory {
  /** The address to dial. Called before each attempt. undefined: use the address from `setPeers`. */
  addressOf(peer: NodeId): string | undefined;
  /** The peer accepted a connection at this address. */
  answered(peer: NodeId, address: string, identity: LocalIdentity): void;
  /**
   * A connection attempt failed.
   * @param refusal why the node at this address rejected the connection; null if no node responded
   */
  failed(peer: NodeId, address: string, refusal: HelloRefusal | null): void;
  /** The connection to the peer closed. */
  closed(peer: NodeId): void;
  /** Whether to reject a dialer that uses the id of a member. @returns null to accept it, else the reason */
  refusalOf(dialer: LocalIdentity): HelloRefusal | null;
}

/** Also refuses an accepted hello if the dialer may run on a copy of a member's data. */
export function refuseCopies<V extends Verdict | Probe>(
  verdict: V,
  directory: PeerDirectory | undefined,
): V | Extract<Verdict, { type: 'refused' }> {
  const refusal = verdict.type === 'accepted' ? directory?.refusalOf(verdict.dialer) : null;
  return refusal ? { type: 'refused', refusal } : verdict;
}

/** Whether the refusal is temporary: the dialer retries, so the refusal is not reported. */
export function isTemporary({ code }: HelloRefusal): boolean {
  return code === 'unchecked';
}

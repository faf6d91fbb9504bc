import { setTimeout as sleep } from 'node:timers/promises';
import { type LocalIdentity, RaftError, type RaftNode } from '@quorate/raft';
import type { Log } from '../log/log.js';

/** Longer than the transport needs to give up, whatever is at the address. */
const failureAfterMs = 2500;

/**
 * Returns the identity of the node that answers its peers at this address. If there is none, the
 * error and its time do not depend on what is there instead: otherwise, every client could use this
 * node to search its network for open ports. Only the log has the reason.
 * @throws RaftError `peer-unreachable`, `invalid-argument`
 */
export async function findPeer(
  { status: { id }, membership, internals }: RaftNode<unknown>,
  address: string,
  log: Log,
): Promise<LocalIdentity> {
  if (internals.options.transport.checkAlone !== undefined) {
    const message =
      'This node runs alone, and has no port for peers. Restart it with RAFT_INITIAL_MEMBERS, which lists it and the new members. Nothing was changed.';
    throw new RaftError('peer-unreachable', message, { outcome: 'not-applied', retryable: false });
  }
  const failureTime = sleep(failureAfterMs, undefined, { ref: false });
  try {
    return await membership.probe(address);
  } catch (error) {
    if (!(error instanceof RaftError) || !isAboutPeer(error)) throw error;
    log.info(`found no node at ${address}: ${error.message}`);
    await failureTime;
    const message = `Cannot reach a Raft peer at ${address}. Start the node, and specify its peer port (RAFT_SERVER_PORT), not its HTTP port. Either all nodes use TLS, or none. The log of ${id} has the reason. Nothing was changed.`;
    throw new RaftError('peer-unreachable', message, { outcome: 'not-applied', retryable: true });
  }
}

function isAboutPeer({ code }: RaftError): boolean {
  return code === 'peer-unreachable' || code === 'peer-mismatch';
}

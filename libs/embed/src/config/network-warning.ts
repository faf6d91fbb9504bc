import type { Config } from './config.js';

/** What everybody in the network can do to this node; null if it is protected, or the user has confirmed it. */
export function networkWarning({ http, chaos, isUnprotected }: Config): string | null {
  if (!isUnprotected) return null;
  const faults = chaos ? ', and break the connections between the nodes' : '';
  return (
    `HTTP_HOST=${http.host}: everybody who can reach port ${http.port} can read, change and delete all keys, add and ` +
    `remove members${faults}. To prevent this, set QUORATE_TOKENS_FILE. If it is intended, set QUORATE_INSECURE=on.`
  );
}

/** What everybody in the network can do at the port for the other nodes; null if it is protected. */
export function peerPortWarning({ raft, isPeerPortOpen }: Config): string | null {
  if (!isPeerPortOpen) return null;
  return (
    `RAFT_HOST=${raft.host}: the peer port ${raft.port} has no TLS. Everybody who can reach it can act as a member, and ` +
    'read and change all keys without a token. To prevent this, set RAFT_TLS_CERT_FILE, RAFT_TLS_KEY_FILE and ' +
    "RAFT_TLS_CA_FILE. 'quorate init' creates these files."
  );
}

import { formatAddress, type HostAndPort, parseAddress } from '@quorate/raft/internals';
import type { Values } from '../parse/variables.js';

/** Where this node listens for peers, and where they connect to it. The defaults come from its entry in the list of initial members. */
export function peerEndpoint(values: Values) {
  const { RAFT_HOST: host = '127.0.0.1', RAFT_ADVERTISE_HOST: advertised } = values;
  const listed = listedAddress(values);
  const port = values.RAFT_SERVER_PORT ?? listed?.port ?? 9000;
  const own = advertised === undefined ? (listed ?? { host, port }) : { host: advertised, port };
  return { host, port, advertise: own.host, address: formatAddress(own) };
}

/** The address of this node in the list of initial members; null if it is not listed. */
export function listedAddress(values: Values): HostAndPort | null {
  const listed = values.RAFT_INITIAL_MEMBERS.find(({ id }) => id === values.RAFT_NODE_ID);
  return parseAddress(listed?.address ?? '');
}

/** The files that protect the peer port; null unless all three are set. */
export function peerTlsPaths(values: Values) {
  const { RAFT_TLS_CERT_FILE: cert, RAFT_TLS_KEY_FILE: key, RAFT_TLS_CA_FILE: ca } = values;
  return cert === undefined || key === undefined || ca === undefined ? null : { cert, key, ca };
}

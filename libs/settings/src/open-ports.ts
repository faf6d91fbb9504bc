import { isLoopback } from '@quorate/contract';
import { ConfigError } from './config-error.js';
import type { NodeConfig } from './node-config.js';
import type { ServerConfig } from './server-config.js';

/**
 * Not a part of `readConfig`, because `restore` and `recover` read the same variables, and open no
 * port. Failing the start, unlike rejecting requests, stops a rolling upgrade at its first node,
 * while the others keep the quorum.
 * @throws ConfigError for each port that would be open to anyone on the network, without the
 * operator's consent
 */
export function checkPorts(config: NodeConfig & ServerConfig): void {
  const faults = [...openHttpPortFault(config), ...openPeerPortFault(config)];
  if (faults.length > 0) throw new ConfigError(faults);
}

/** An embedded node without a server does not read `HTTP_HOST`. */
export function openHttpPortFault({
  http: { host, port },
  tokensFile,
  isInsecure,
}: ServerConfig): string[] {
  if (tokensFile !== null || isInsecure || isLoopback(host)) return [];
  return [
    `HTTP_HOST=${host} needs access tokens: anyone who can reach port ${port} could read all data, change it, and remove members. ` +
      "Set QUORATE_TOKENS_FILE; 'quorate init' creates that file. " +
      'If only trusted clients can reach that port, or your clients have no tokens yet, set QUORATE_INSECURE=on.',
  ];
}

/** The peer port asks for no access token, so only TLS keeps strangers out. */
export function openPeerPortFault({
  placement,
  raft: { host, port },
  tls,
  isInsecure,
}: NodeConfig): string[] {
  if (placement !== 'cluster' || tls !== null || isInsecure || isLoopback(host)) return [];
  return [
    `RAFT_HOST=${host} needs TLS: anyone who can reach the peer port ${port} could act as a member, and read and change all data. ` +
      "Set RAFT_TLS_CERT_FILE, RAFT_TLS_KEY_FILE and RAFT_TLS_CA_FILE on all nodes; 'quorate init' creates these files. " +
      'If only the nodes can reach that port, or the other members already run without TLS, set QUORATE_INSECURE=on.',
  ];
}

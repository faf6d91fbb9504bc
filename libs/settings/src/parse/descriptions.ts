import { defaults, type SettingName } from './variables.js';

const descriptions: Record<SettingName, string> = {
  RAFT_NODE_ID: 'Unique id of this node. Never reuse it for another node in the cluster.',
  HTTP_SERVER_PORT: 'Client port, for HTTP and WebSocket.',
  RAFT_SERVER_PORT:
    "Peer port, for Raft traffic. Default: this node's port in RAFT_INITIAL_MEMBERS, or 9000.",
  RAFT_VOLUME_DIR:
    'Data directory (the volume). Default: .quorate/ followed by the node id, or .quorate-state/ in an application.',
  RAFT_INITIAL_MEMBERS:
    'The nodes that bootstrap the cluster, such as n1=host1:9000,n2=host2:9000,n3=host3:9000. Use the same list on all nodes.',
  RAFT_BOOTSTRAP:
    'Bootstraps a single-node cluster. Ignored if RAFT_INITIAL_MEMBERS is set or the volume has data.',
  HTTP_HOST:
    'Listen address for clients. 0.0.0.0 is all IPv4 addresses, and :: is all IPv6 and IPv4 addresses. A network address needs QUORATE_TOKENS_FILE.',
  RAFT_HOST:
    'Listen address for peers, with the same values as HTTP_HOST. A network address needs the RAFT_TLS files. Default: 127.0.0.1.',
  HTTP_ADVERTISE_HOST:
    'Host that clients use to reach this node. Default: HTTP_HOST, or its host in RAFT_INITIAL_MEMBERS if HTTP_HOST is a wildcard address or the HTTPS certificate names only the listed host.',
  RAFT_ADVERTISE_HOST:
    'Host that peers use to reach this node. Default: its host in RAFT_INITIAL_MEMBERS, or RAFT_HOST.',
  RAFT_HEARTBEAT_MS: "The leader's heartbeat interval.",
  RAFT_ELECTION_MS:
    'Election timeout. A node that hears from no leader for a random time in this range starts an election.',
  RAFT_PRIORITY:
    'Election priority, 0 to 10. A node with a lower priority waits longer before it starts an election. With 0, it normally starts none.',
  RAFT_LEASE_READS:
    "Enables read leases, so that a read with consistency=lease skips the quorum round trip. The machines' clock rates must differ by less than 10%. Use the same value on all nodes.",
  RAFT_SNAPSHOT_ENTRIES:
    'Snapshot interval for log compaction. The node takes a snapshot after this many entries, or after 64 MiB. By default, the interval grows with the data.',
  RAFT_TRAILING_ENTRIES:
    'Number of log entries retained after a snapshot, so that slow followers can catch up.',
  RAFT_SKIP_COMMANDS:
    'Commands to skip because no node can apply them: index/term, separated by commas. Use the same value on all nodes.',
  RAFT_HOLD_FEATURES:
    'Keeps new cluster features disabled after an upgrade, so that you can still downgrade. Use the same value on all nodes.',
  RAFT_AUTOPILOT:
    'With on, the leader removes unresponsive members, but never one that the quorum needs. With dry-run, it only logs them.',
  RAFT_AUTOPILOT_DEAD_AFTER_MS:
    'How long a member must be unresponsive before the autopilot removes it.',
  RAFT_AUTOPILOT_MIN_VOTERS:
    'Minimum number of voters that the autopilot keeps. Default: a majority of the highest voter count so far, at least 3.',
  RAFT_TLS_CERT_FILE:
    'Certificate (PEM) for mutual TLS between nodes, issued for the node id. Set all three RAFT_TLS files or none.',
  RAFT_TLS_KEY_FILE: 'Private key (PEM) of that certificate.',
  RAFT_TLS_CA_FILE:
    "Certificate (PEM) of the certificate authority (CA) that signs all nodes' certificates.",
  RAFT_TLS_ALLOWED_PEERS:
    "The only node ids that may be peers, including this node's own, separated by commas. An asterisk matches anything but a dot. Required, unless the CA is from quorate init, or is an intermediate that is marked as trusted.",
  QUORATE_QUOTA:
    "Storage quota, such as 512MiB. Writes that would exceed it are rejected. The smallest value of all members applies. Default: derived from this node's memory.",
  QUORATE_CHAOS:
    'Enables fault injection, so that operators can break connections between nodes, and kill or restart a node. Without access tokens, every client can. Use it only for tests.',
  QUORATE_TLS_CERT_FILE:
    'Certificate (PEM) for HTTPS, issued for the host name. Set both QUORATE_TLS files or none.',
  QUORATE_TLS_KEY_FILE: 'Private key (PEM) of that certificate.',
  QUORATE_TOKENS_FILE:
    'Enables authentication with the access tokens in this file. Each line has a role (reader, writer or operator), a token and a name.',
  QUORATE_INSECURE:
    'Lets the node listen on a network address without access tokens (HTTP_HOST) or TLS between nodes (RAFT_HOST). Anyone who can reach such a port can read and change all data.',
  QUORATE_ALLOWED_ORIGINS:
    'CORS origins of web pages that may use this node, such as http://localhost:8080, separated by commas.',
  QUORATE_ALLOWED_HOSTS:
    'Additional host names under which clients reach this node, separated by commas.',
  QUORATE_CHANNELS:
    'Lets clients send their calls over a WebSocket. With off, they use HTTP, so that a proxy sees each request.',
  LOG_LEVEL: 'debug, info, warn or error.',
  LOG_FORMAT: 'pretty or json. Default: pretty on a terminal, otherwise json.',
};

/**
 * All variables of a node, for `--help` and docs/reference/variables.md. `byDefault` is null if the
 * description names the default, or there is none.
 */
export function describedVariables() {
  const texts: Partial<Record<string, string>> = defaults;
  return Object.entries(descriptions).map(([name, description]) => ({
    name,
    description,
    byDefault: texts[name] === '' ? null : (texts[name] ?? null),
  }));
}

import { nodeIdPattern } from '@quorate/contract';
import { z } from 'zod';
import { InitialMembers } from './initial-members.js';
import {
  AutopilotMode,
  Count,
  Directory,
  File,
  Host,
  List,
  LogFormat,
  LogLevel,
  MillisecondRange,
  Milliseconds,
  Origins,
  LogPositions,
  Port,
  Priority,
  Size,
  Switch,
} from './values.js';

/** All environment variables of a node, with their defaults and their texts for `--help`. */
export const Environment = z.object({
  RAFT_NODE_ID: z
    .string()
    .regex(nodeIdPattern, 'must be 1 to 63 characters of A-Z a-z 0-9 . _ -')
    .default('n1')
    .describe('Name of this node. Never reuse it for another node of the cluster.'),
  HTTP_SERVER_PORT: Port.prefault('8000').describe('Port for HTTP and WebSocket clients.'),
  RAFT_SERVER_PORT: Port.optional().describe(
    'Port for the other nodes. Default: the port of this node in RAFT_INITIAL_MEMBERS, or 9000.',
  ),
  RAFT_VOLUME_DIR: Directory.optional().describe(
    'Directory of the data; ~ is the home directory. Default: .quorate/ followed by the node id.',
  ),
  RAFT_INITIAL_MEMBERS: InitialMembers.prefault('').describe(
    'The nodes that create the cluster: n1=host1:9000,n2=host2:9000,n3=host3:9000. Use the same list on all nodes.',
  ),
  RAFT_BOOTSTRAP: Switch.prefault('off').describe(
    'on: create a cluster of this node alone. Ignored if RAFT_INITIAL_MEMBERS is set or the volume has data.',
  ),
  HTTP_HOST: Host.default('127.0.0.1').describe('Address on which this node listens for clients.'),
  RAFT_HOST: Host.optional().describe(
    'Address on which this node listens for other nodes. Default: 127.0.0.1.',
  ),
  HTTP_ADVERTISE_HOST: Host.optional().describe(
    'Host that clients use to reach this node. Default: HTTP_HOST, or the host in RAFT_INITIAL_MEMBERS.',
  ),
  RAFT_ADVERTISE_HOST: Host.optional().describe(
    'Host that other nodes use to reach this node. Default: the host in RAFT_INITIAL_MEMBERS, or RAFT_HOST.',
  ),
  RAFT_HEARTBEAT_MS: Milliseconds.prefault('100').describe(
    'Interval at which the leader sends heartbeats.',
  ),
  RAFT_ELECTION_MS: MillisecondRange.prefault('500-1000').describe(
    'Range of the random election timeouts: a node that hears no leader for that long starts an election.',
  ),
  RAFT_PRIORITY: Priority.prefault('10').describe(
    '0 to 10: the lower, the later this node starts an election. 0: only on request.',
  ),
  RAFT_LEASE_READS: Switch.prefault('off').describe(
    'on: lease reads need no messages. The clock speeds of the machines must differ by less than 10 %. Use the same value on all nodes.',
  ),
  RAFT_SNAPSHOT_ENTRIES: Count.optional().describe(
    'Number of applied entries after which the node takes the next snapshot. Default: it grows with the data.',
  ),
  RAFT_TRAILING_ENTRIES: Count.prefault('10000').describe(
    'Number of entries before a snapshot that stay in the log, for followers that are behind.',
  ),
  RAFT_SKIP_COMMANDS: LogPositions.prefault('').describe(
    'Commands to skip because no node can apply them: index/term, separated by commas. Use the same value on all nodes.',
  ),
  RAFT_AUTOPILOT: AutopilotMode.prefault('off').describe(
    'on: the leader removes members that do not answer. dry-run: it only logs which ones it would remove.',
  ),
  RAFT_AUTOPILOT_DEAD_AFTER_MS: Milliseconds.prefault('3600000').describe(
    'Time without an answer after which the autopilot may remove a member.',
  ),
  RAFT_AUTOPILOT_MIN_VOTERS: Count.optional().describe(
    'Number of voters that the autopilot always keeps. Default: a majority of the highest number so far, at least 3.',
  ),
  RAFT_TLS_CERT_FILE: File.optional().describe(
    'TLS between nodes: the certificate of this node (PEM), issued for its node id. Set all three TLS files or none.',
  ),
  RAFT_TLS_KEY_FILE: File.optional().describe('The private key of the certificate (PEM).'),
  RAFT_TLS_CA_FILE: File.optional().describe(
    'The authority that signs the certificates of all nodes (PEM).',
  ),
  QUORATE_QUOTA: Size.optional().describe(
    'Size of the store above which writes are refused, for example 512MiB. The smallest value of all members applies. Default: what fits into the memory of this node.',
  ),
  QUORATE_CHAOS: Switch.prefault('off').describe(
    'on: clients can inject faults between this node and its peers with POST /faults. For tests only.',
  ),
  QUORATE_TLS_CERT_FILE: File.optional().describe(
    'HTTPS for clients: the certificate of this node (PEM), issued for its host name. Set both files or none.',
  ),
  QUORATE_TLS_KEY_FILE: File.optional().describe('The private key of that certificate (PEM).'),
  QUORATE_TOKENS_FILE: File.optional().describe(
    'Who may use this node: one line for each token, with a role (reader, writer or operator), the token and a name.',
  ),
  QUORATE_INSECURE: Switch.prefault('off').describe(
    'on: everyone in the network may use this node without a token, and it logs no warning about that.',
  ),
  QUORATE_ALLOWED_ORIGINS: Origins.prefault('').describe(
    'Origins of web pages that may use this node, separated by commas: http://localhost:8080.',
  ),
  QUORATE_ALLOWED_HOSTS: List.prefault('').describe(
    'Additional host names under which clients reach this node, separated by commas.',
  ),
  LOG_LEVEL: LogLevel.default('info').describe('debug, info, warn or error.'),
  LOG_FORMAT: LogFormat.optional().describe('pretty or json. Default: pretty on a terminal.'),
});

export type Environment = z.infer<typeof Environment>;

import { nodeIdPattern } from '@quorate/contract';
import { parseMemberList } from '@quorate/raft';
import { z } from 'zod';
import {
  AutopilotMode,
  Count,
  Directory,
  File,
  Host,
  List,
  LogFormat,
  LogLevel,
  LogPositions,
  MillisecondRange,
  Milliseconds,
  Origins,
  Port,
  Priority,
  Size,
  Switch,
} from './values.js';

const membersExample = 'n1=host1:9000,n2=host2:9000,n3=host3:9000';

const InitialMembers = z.string().transform((text, context) => {
  const { members, faults } = parseMemberList(text);
  for (const fault of faults) context.addIssue(`${fault}: must be like ${membersExample}`);
  return members;
});

/** All environment variables of a node, with their defaults and their texts for `--help` and docs/reference/variables.md. */
export const Environment = z.object({
  RAFT_NODE_ID: z
    .string()
    .regex(nodeIdPattern, 'must be 1 to 63 characters of A-Z a-z 0-9 . _ -')
    .default('n1')
    .describe('Name of this node. Never reuse it for another node of the cluster.'),
  HTTP_SERVER_PORT: Port.prefault('8000').describe('Port for clients.'),
  RAFT_SERVER_PORT: Port.optional().describe(
    "Port for the other nodes. Default: this node's port in RAFT_INITIAL_MEMBERS, or 9000.",
  ),
  RAFT_VOLUME_DIR: Directory.optional().describe(
    'Directory of the data (the volume). Default: .quorate/ followed by the node id.',
  ),
  RAFT_INITIAL_MEMBERS: InitialMembers.prefault('').describe(
    'The nodes that found the cluster, such as n1=host1:9000,n2=host2:9000,n3=host3:9000. Use the same list on all nodes.',
  ),
  RAFT_BOOTSTRAP: Switch.prefault('off').describe(
    'Lets this node found a cluster alone. It is ignored if RAFT_INITIAL_MEMBERS is set or the volume has data.',
  ),
  HTTP_HOST: Host.default('127.0.0.1').describe('Address on which this node listens for clients.'),
  RAFT_HOST: Host.optional().describe(
    'Address on which this node listens for other nodes. Default: 127.0.0.1.',
  ),
  HTTP_ADVERTISE_HOST: Host.optional().describe(
    'Host that clients use to reach this node. Default: HTTP_HOST, or its host in RAFT_INITIAL_MEMBERS if HTTP_HOST means all addresses or the HTTPS certificate names only the listed host.',
  ),
  RAFT_ADVERTISE_HOST: Host.optional().describe(
    'Host that other nodes use to reach this node. Default: its host in RAFT_INITIAL_MEMBERS, or RAFT_HOST.',
  ),
  RAFT_HEARTBEAT_MS: Milliseconds.prefault('100').describe("Time between the leader's heartbeats."),
  RAFT_ELECTION_MS: MillisecondRange.prefault('500-1000').describe(
    'A node that hears no leader for a random time in this range starts an election.',
  ),
  RAFT_PRIORITY: Priority.prefault('10').describe(
    '0 to 10. A node with a lower number waits longer before it starts an election. With 0, it normally starts none.',
  ),
  RAFT_LEASE_READS: Switch.prefault('off').describe(
    "Lets a read with consistency=lease skip its round of messages. The speeds of the machines' clocks must differ by less than 10%. Use the same value on all nodes.",
  ),
  RAFT_SNAPSHOT_ENTRIES: Count.optional().describe(
    'The node takes a snapshot after this many entries, or after 64 MiB. By default, the interval grows with the data.',
  ),
  RAFT_TRAILING_ENTRIES: Count.prefault('10000').describe(
    'Number of entries that stay in the log after a snapshot, for slow followers.',
  ),
  RAFT_SKIP_COMMANDS: LogPositions.prefault('').describe(
    'Commands to skip because no node can apply them: index/term, separated by commas. Use the same value on all nodes.',
  ),
  RAFT_AUTOPILOT: AutopilotMode.prefault('off').describe(
    'With on, the leader removes silent members, but never one that the majority needs. With dry-run, it only logs them.',
  ),
  RAFT_AUTOPILOT_DEAD_AFTER_MS: Milliseconds.prefault('3600000').describe(
    'How long a member must be silent before the autopilot removes it.',
  ),
  RAFT_AUTOPILOT_MIN_VOTERS: Count.optional().describe(
    'Number of voters that the autopilot always keeps. Default: a majority of the highest number so far, at least 3.',
  ),
  RAFT_TLS_CERT_FILE: File.optional().describe(
    'Certificate (PEM) for TLS between nodes, issued for the node id. Set all three RAFT_TLS files or none.',
  ),
  RAFT_TLS_KEY_FILE: File.optional().describe('Private key (PEM) of that certificate.'),
  RAFT_TLS_CA_FILE: File.optional().describe(
    "Certificate (PEM) of the authority that signs all nodes' certificates.",
  ),
  QUORATE_QUOTA: Size.optional().describe(
    "Size of the store above which writes are refused, such as 512MiB. The smallest value of all members applies. Default: what fits into this node's memory.",
  ),
  QUORATE_CHAOS: Switch.prefault('off').describe(
    'Lets operators break connections between nodes. Without access tokens, every client can. Use it only for tests.',
  ),
  QUORATE_TLS_CERT_FILE: File.optional().describe(
    'Certificate (PEM) for HTTPS, issued for the host name. Set both QUORATE_TLS files or none.',
  ),
  QUORATE_TLS_KEY_FILE: File.optional().describe('Private key (PEM) of that certificate.'),
  QUORATE_TOKENS_FILE: File.optional().describe(
    'File of access tokens. Each line has a role (reader, writer or operator), a token and a name.',
  ),
  QUORATE_INSECURE: Switch.prefault('off').describe(
    'Turns off the warning that everyone in the network can use this node without an access token.',
  ),
  QUORATE_ALLOWED_ORIGINS: Origins.prefault('').describe(
    'Origins of web pages that may use this node, such as http://localhost:8080, separated by commas.',
  ),
  QUORATE_ALLOWED_HOSTS: List.prefault('').describe(
    'Additional host names under which clients reach this node, separated by commas.',
  ),
  LOG_LEVEL: LogLevel.default('info').describe('debug, info, warn or error.'),
  LOG_FORMAT: LogFormat.optional().describe(
    'pretty or json. Default: pretty on a terminal, otherwise json.',
  ),
});

export type Environment = z.infer<typeof Environment>;

import { parseSize } from '@quorate/contract';
import { originIn } from '@quorate/http';
import { durationIn, unquoted } from '@quorate/system';
import { z } from 'zod';
import type { SettingName } from './names.js';
import { parseFile, parseHost, parsePort, parseSwitch, variableParsers } from './variables.js';

// Schemas for the values of environment variables.

const LogLevel = z.enum(['debug', 'info', 'warn', 'error']);
const LogFormat = z.enum(['pretty', 'json']);

export type LogLevel = z.infer<typeof LogLevel>;
export type LogFormat = z.infer<typeof LogFormat>;

/** The schema for a parser that `fromEnvironment` uses too. */
function parsedBy<Value>(parse: (text: string) => Value) {
  return z.string().transform((text, context) => {
    try {
      return parse(text);
    } catch (error) {
      context.addIssue((error as Error).message);
      return z.NEVER;
    }
  });
}

const Port = parsedBy(parsePort);
const Host = parsedBy(parseHost);
const Switch = parsedBy(parseSwitch);
const File = parsedBy(parseFile);
const NodeId = parsedBy(variableParsers.RAFT_NODE_ID);
const Directory = parsedBy(variableParsers.RAFT_VOLUME_DIR);
const InitialMembers = parsedBy(variableParsers.RAFT_INITIAL_MEMBERS);
const AllowedPeers = parsedBy(variableParsers.RAFT_TLS_ALLOWED_PEERS);

/** A fraction needs a unit, because `1.000` may mean a thousand and `0.5` half a second. */
function millisecondsIn(text: string): number {
  return /^\d*\.\d+$/.test(text) ? NaN : durationIn(text, 'ms');
}

const Milliseconds = z
  .string()
  .transform(millisecondsIn)
  .refine(
    (ms) => ms >= 1 && ms < 1e9,
    'must be a whole number of milliseconds, or a time up to 11d such as 2.5s or 1h30m',
  );

const MillisecondRange = z
  .string()
  .transform((text): [number, number] => {
    const [, min = '', max = ''] = /^([^-–]*)[-–]([^-–]*)$/.exec(text) ?? [];
    // In `1-2s`, the unit applies to both numbers.
    const unit = /^[\d. ]+$/.test(min) ? (/[a-z]*$/i.exec(max)?.[0] ?? '') : '';
    return [millisecondsIn(min.trim() + unit), millisecondsIn(max.trim())];
  })
  .refine((range) => range.every((ms) => ms >= 1 && ms < 1e7), {
    error: 'must be two times, for example 500-1000 in milliseconds, or 1s-2s',
    abort: true,
  })
  .refine(([min, max]) => min < max, 'must have the lower number first, for example 500-1000');

const Count = z
  .string()
  .regex(/^[1-9]\d{0,8}$/, 'must be a whole number above 0')
  .transform(Number);

/** In bytes. */
const Size = z
  .string()
  .transform(parseSize)
  .pipe(z.number('must be a size, for example 512MiB or 1.5GiB'))
  .refine((bytes) => bytes >= 10_000, 'must be at least 10kB. A number without a unit means bytes')
  .refine((bytes) => bytes <= 2 ** 50, 'must be at most 1024TiB');

const Priority = z
  .string()
  .regex(/^(?:\d|10)$/, 'must be a whole number from 0 to 10')
  .transform(Number);

const AutopilotMode = z.union(
  [z.literal('dry-run'), Switch.transform((isOn) => (isOn ? 'on' : 'off'))],
  'must be on, off or dry-run',
);

const List = z.string().transform((text) =>
  text
    .split(',')
    .map(unquoted)
    .filter((item) => item !== ''),
);

const positionPattern = /^[1-9]\d{0,14}\/[1-9]\d{0,14}$/;

const LogPositions = List.refine(
  (positions) => positions.every((each) => positionPattern.test(each)),
  {
    error: 'must be index/term pairs separated by commas, for example 12/3',
  },
).transform((positions) =>
  positions.map((each) => {
    const [index = 0, term = 0] = each.split('/').map(Number);
    return { index, term };
  }),
);

const Origins = List.transform((items) => items.map(originIn)).pipe(
  z.array(z.string('must be origins separated by commas, for example http://localhost:8080')),
);

/** All environment variables of a node, with their defaults and their texts for `--help` and docs/reference/variables.md. */
export const Environment = z.object({
  RAFT_NODE_ID: NodeId.default('n1').describe(
    'Unique id of this node. Never reuse it for another node in the cluster.',
  ),
  HTTP_SERVER_PORT: Port.prefault('8000').describe('Client port, for HTTP and WebSocket.'),
  RAFT_SERVER_PORT: Port.optional().describe(
    "Peer port, for Raft traffic. Default: this node's port in RAFT_INITIAL_MEMBERS, or 9000.",
  ),
  RAFT_VOLUME_DIR: Directory.optional().describe(
    'Data directory (the volume). Default: .quorate/ followed by the node id.',
  ),
  RAFT_INITIAL_MEMBERS: InitialMembers.prefault('').describe(
    'The nodes that bootstrap the cluster, such as n1=host1:9000,n2=host2:9000,n3=host3:9000. Use the same list on all nodes.',
  ),
  RAFT_BOOTSTRAP: Switch.prefault('off').describe(
    'Bootstraps a single-node cluster. Ignored if RAFT_INITIAL_MEMBERS is set or the volume has data.',
  ),
  HTTP_HOST: Host.default('127.0.0.1').describe(
    'Listen address for clients. 0.0.0.0 is all IPv4 addresses, and :: is all IPv6 and IPv4 addresses. A network address needs QUORATE_TOKENS_FILE.',
  ),
  RAFT_HOST: Host.optional().describe(
    'Listen address for peers, with the same values as HTTP_HOST. A network address needs the RAFT_TLS files. Default: 127.0.0.1.',
  ),
  HTTP_ADVERTISE_HOST: Host.optional().describe(
    'Host that clients use to reach this node. Default: HTTP_HOST, or its host in RAFT_INITIAL_MEMBERS if HTTP_HOST is a wildcard address or the HTTPS certificate names only the listed host.',
  ),
  RAFT_ADVERTISE_HOST: Host.optional().describe(
    'Host that peers use to reach this node. Default: its host in RAFT_INITIAL_MEMBERS, or RAFT_HOST.',
  ),
  RAFT_HEARTBEAT_MS: Milliseconds.prefault('100').describe("The leader's heartbeat interval."),
  RAFT_ELECTION_MS: MillisecondRange.prefault('500-1000').describe(
    'Election timeout. A node that hears from no leader for a random time in this range starts an election.',
  ),
  RAFT_PRIORITY: Priority.prefault('10').describe(
    'Election priority, 0 to 10. A node with a lower priority waits longer before it starts an election. With 0, it normally starts none.',
  ),
  RAFT_LEASE_READS: Switch.prefault('off').describe(
    "Enables read leases, so that a read with consistency=lease skips the quorum round trip. The machines' clock rates must differ by less than 10%. Use the same value on all nodes.",
  ),
  RAFT_SNAPSHOT_ENTRIES: Count.optional().describe(
    'Snapshot interval for log compaction. The node takes a snapshot after this many entries, or after 64 MiB. By default, the interval grows with the data.',
  ),
  RAFT_TRAILING_ENTRIES: Count.prefault('10000').describe(
    'Number of log entries retained after a snapshot, so that slow followers can catch up.',
  ),
  RAFT_SKIP_COMMANDS: LogPositions.prefault('').describe(
    'Commands to skip because no node can apply them: index/term, separated by commas. Use the same value on all nodes.',
  ),
  RAFT_HOLD_FEATURES: Switch.prefault('off').describe(
    'Keeps new cluster features disabled after an upgrade, so that you can still downgrade. Use the same value on all nodes.',
  ),
  RAFT_AUTOPILOT: AutopilotMode.prefault('off').describe(
    'With on, the leader removes unresponsive members, but never one that the quorum needs. With dry-run, it only logs them.',
  ),
  RAFT_AUTOPILOT_DEAD_AFTER_MS: Milliseconds.prefault('3600000').describe(
    'How long a member must be unresponsive before the autopilot removes it.',
  ),
  RAFT_AUTOPILOT_MIN_VOTERS: Count.optional().describe(
    'Minimum number of voters that the autopilot keeps. Default: a majority of the highest voter count so far, at least 3.',
  ),
  RAFT_TLS_CERT_FILE: File.optional().describe(
    'Certificate (PEM) for mutual TLS between nodes, issued for the node id. Set all three RAFT_TLS files or none.',
  ),
  RAFT_TLS_KEY_FILE: File.optional().describe('Private key (PEM) of that certificate.'),
  RAFT_TLS_CA_FILE: File.optional().describe(
    "Certificate (PEM) of the certificate authority (CA) that signs all nodes' certificates.",
  ),
  RAFT_TLS_ALLOWED_PEERS: AllowedPeers.optional().describe(
    "The only node ids that may be peers, including this node's own, separated by commas. An asterisk matches anything but a dot. Required, unless the CA is from quorate init, or is an intermediate that is marked as trusted.",
  ),
  QUORATE_QUOTA: Size.optional().describe(
    "Storage quota, such as 512MiB. Writes that would exceed it are rejected. The smallest value of all members applies. Default: derived from this node's memory.",
  ),
  QUORATE_CHAOS: Switch.prefault('off').describe(
    'Enables fault injection, so that operators can break connections between nodes, and kill or restart a node. Without access tokens, every client can. Use it only for tests.',
  ),
  QUORATE_TLS_CERT_FILE: File.optional().describe(
    'Certificate (PEM) for HTTPS, issued for the host name. Set both QUORATE_TLS files or none.',
  ),
  QUORATE_TLS_KEY_FILE: File.optional().describe('Private key (PEM) of that certificate.'),
  QUORATE_TOKENS_FILE: File.optional().describe(
    'Enables authentication with the access tokens in this file. Each line has a role (reader, writer or operator), a token and a name.',
  ),
  QUORATE_INSECURE: Switch.prefault('off').describe(
    'Lets the node listen on a network address without access tokens (HTTP_HOST) or TLS between nodes (RAFT_HOST). Anyone who can reach such a port can read and change all data.',
  ),
  QUORATE_ALLOWED_ORIGINS: Origins.prefault('').describe(
    'CORS origins of web pages that may use this node, such as http://localhost:8080, separated by commas.',
  ),
  QUORATE_ALLOWED_HOSTS: List.prefault('').describe(
    'Additional host names under which clients reach this node, separated by commas.',
  ),
  QUORATE_CHANNELS: Switch.prefault('on').describe(
    'Lets clients send their calls over a WebSocket. With off, they use HTTP, so that a proxy sees each request.',
  ),
  LOG_LEVEL: LogLevel.default('info').describe('debug, info, warn or error.'),
  LOG_FORMAT: LogFormat.optional().describe(
    'pretty or json. Default: pretty on a terminal, otherwise json.',
  ),
} satisfies Record<SettingName, z.ZodType>);

export type Environment = z.infer<typeof Environment>;

/** The variables of a node's HTTP server, which needs no store. */
export const ServerEnvironment = Environment.pick({
  HTTP_SERVER_PORT: true,
  HTTP_HOST: true,
  HTTP_ADVERTISE_HOST: true,
  QUORATE_CHAOS: true,
  QUORATE_TLS_CERT_FILE: true,
  QUORATE_TLS_KEY_FILE: true,
  QUORATE_TOKENS_FILE: true,
  QUORATE_INSECURE: true,
  QUORATE_ALLOWED_ORIGINS: true,
  QUORATE_ALLOWED_HOSTS: true,
});

export type ServerEnvironment = z.infer<typeof ServerEnvironment>;

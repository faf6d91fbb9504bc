import { homedir } from 'node:os';
import { join } from 'node:path';
import {
  fileLog,
  fileSnapshots,
  inMemory,
  type Placement,
  type RaftNodeOptions,
  type TcpTls,
  tcpTransport,
} from '@quorate/raft';
import {
  allowedPeersFault,
  checkId,
  checkOptions,
  invalid,
  isUnspecified,
  messageOf,
  must,
  nodeOptions,
  quietMs,
  refusal,
  warn,
} from '@quorate/raft/internals';
import { readSecretFile, unquoted } from '@quorate/system';
import { peerEndpoint } from './peer-endpoint.js';
import { loneClusterFault, openPeerPortFault, sharedCaFault } from './start-rules.js';
import { checkKeyPair, parseCertificate, separatePemBlocks } from './tls-files.js';
import { cleanValue, variableParsers, type Variables } from './variables.js';

const tlsNames = ['RAFT_TLS_CERT_FILE', 'RAFT_TLS_KEY_FILE', 'RAFT_TLS_CA_FILE'] as const;
const names = Object.keys(variableParsers) as (keyof Variables)[];

/** @inline */
type Environment = Readonly<Record<string, string | undefined>>;

/**
 * The options of a node from `RAFT_NODE_ID`, `RAFT_INITIAL_MEMBERS`, `RAFT_VOLUME_DIR`, `RAFT_HOLD_FEATURES` and the
 * variables for its address and TLS. Without variables, it is a single node that opens no port. With `NODE_ENV=production`, such
 * a node creates its cluster only with `RAFT_BOOTSTRAP=on`. A peer port on a network address needs TLS, or `QUORATE_INSECURE=on`.
 * @throws RaftError `invalid-argument`, which names the variable
 */
export function fromEnvironment(
  environment: Environment = process.env,
): Placement & Pick<RaftNodeOptions<unknown>, 'holdFeatures'> {
  rejectOptions(environment);
  const {
    RAFT_VOLUME_DIR: volume,
    RAFT_HOLD_FEATURES: holdFeatures,
    RAFT_BOOTSTRAP: mayBootstrap = false,
    QUORATE_INSECURE: isInsecure = false,
    ...variables
  } = variablesOf(environment);
  const isAlone = Object.keys(variables).length === 0;
  const member = isAlone ? inMemory() : memberOf(variables, isInsecure);
  // Not `.quorate`, where the command `quorate` keeps the volumes of its key-value store.
  const dir = volume === undefined ? join('.quorate-state', member.id) : volumePath(volume);
  if (isAlone && !mayBootstrap) reject(loneClusterFault(dir, environment.NODE_ENV));
  return {
    ...member,
    ...(holdFeatures !== undefined && { holdFeatures }),
    log: fileLog({ dir }),
    snapshots: fileSnapshots({ dir: join(dir, 'snapshots') }),
  };
}

/** `fromEnvironment({ dir })` would store the data in another directory. The process may have variables of any name. */
function rejectOptions(environment: Environment): void {
  const options = ['dir', 'tls', ...Object.keys(nodeOptions)].filter(
    (name) => !(name in process.env),
  );
  const given = Object.fromEntries(options.map((name) => [name, environment[name]]));
  checkOptions('fromEnvironment', given, Object.fromEntries(names.map((name) => [name, true])));
}

function reject(fault: string | null): void {
  if (fault !== null) throw refusal('invalid-argument', fault);
}

/** Existing volumes are stored under this reading of the value, so it must not change. */
function volumePath(given: string): string {
  return given
    .trim()
    .replace(/^(["'])(.*)\1$/, '$2')
    .replace(/^~(?=\/|$)/, homedir);
}

/** An empty variable counts as not set, unless it restricts access. */
function variablesOf(environment: Environment): Variables {
  const variables: Record<string, unknown> = {};
  for (const [given, text] of Object.entries(environment)) {
    if (text === undefined || !/^(RAFT_|QUORATE_INSECURE$)/.test(given.trim())) continue;
    const name = names.find((known) => known === given.trim());
    const value = cleanValue(given.trim(), text);
    if (unquoted(value) === '' && name !== 'RAFT_TLS_ALLOWED_PEERS') continue;
    try {
      if (name === undefined) warn(`${given} is ignored. The library reads ${names.join(', ')}.`);
      else variables[name] = variableParsers[name](value);
    } catch (error) {
      reject(`${name} ${messageOf(error)}.`);
    }
  }
  return variables;
}

function memberOf(variables: Variables, isInsecure: boolean): Omit<Placement, 'log' | 'snapshots'> {
  const { RAFT_NODE_ID: id = '', RAFT_INITIAL_MEMBERS: members = [] } = variables;
  const others = Object.keys(variables).join(', ');
  must(
    members.length > 0,
    'RAFT_INITIAL_MEMBERS',
    `like n1=host1:9000,n2=host2:9000,n3=host3:9000: it is needed with ${others}`,
  );
  checkId('RAFT_NODE_ID', id);
  const { advertise: own, address, ...listen } = peerEndpoint(variables);
  const isReachable = variables.RAFT_HOST !== undefined || ['localhost', listen.host].includes(own);
  must(isReachable, 'RAFT_HOST', `the address to listen on, or 0.0.0.0, for a node at ${own}`);
  must(!isUnspecified(own), 'RAFT_ADVERTISE_HOST', 'a host that other nodes can reach');
  const tls = tlsOf(variables);
  const allowedPeers = variables.RAFT_TLS_ALLOWED_PEERS;
  const peersFault = allowedPeersFault(allowedPeers, id, tls !== null);
  if (peersFault !== null) throw invalid('RAFT_TLS_ALLOWED_PEERS', peersFault);
  reject(openPeerPortFault(listen, { hasTls: tls !== null, isInsecure }));
  const transport = tcpTransport({ listen, advertise: address, ...(tls && { tls }), allowedPeers });
  return { id, transport, initialMembers: members, foundingWaitMs: quietMs };
}

function tlsOf(variables: Variables): TcpTls | null {
  const missing = tlsNames.filter((name) => variables[name] === undefined);
  if (missing.length === tlsNames.length) return null;
  must(missing.length === 0, missing.join(' and '), 'set too, because TLS needs all three files');
  try {
    const [cert = '', key = '', ca = ''] = tlsNames.map((name) =>
      separatePemBlocks(readSecretFile(name, variables[name] ?? '').toString()),
    );
    checkKeyPair({ cert: 'RAFT_TLS_CERT_FILE', key: 'RAFT_TLS_KEY_FILE' }, { cert, key });
    parseCertificate('RAFT_TLS_CA_FILE', ca);
    const shared = variables.RAFT_TLS_ALLOWED_PEERS ? null : sharedCaFault(ca);
    if (shared !== null) throw new Error(`RAFT_TLS_CA_FILE: ${shared}`);
    return { cert, key, ca };
  } catch (error) {
    throw refusal('invalid-argument', `${messageOf(error)}.`);
  }
}

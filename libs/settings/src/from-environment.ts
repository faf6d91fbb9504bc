import { join } from 'node:path';
import {
  fileLog,
  fileSnapshots,
  inMemory,
  type Placement,
  type RaftNodeOptions,
  type TcpTls,
  tcpTransport,
  type Transport,
} from '@quorate/raft';
import {
  checkId,
  checkOptions,
  messageOf,
  must,
  nodeOptions,
  quietMs,
  refusal,
  warn,
} from '@quorate/raft/internals';
import {
  applicationVolumeDir,
  isAlone,
  isClusterVariable,
  misspellings,
  plainVariables,
  withoutBlanks,
} from './application-variables.js';
import { peerContradictions } from './contradictions.js';
import { loneClusterFault, purposeOf, recordingPurpose } from './lone-volume.js';
import { openPeerPortFault } from './open-peer-port.js';
import { peerEndpoint, peerTlsPaths } from './peer-endpoint.js';
import { peerFiles, readPeerPems } from './tls-files.js';
import { cleanValue, variableParsers, type Variables } from './variables.js';
import { volumeDirOf } from './volume-dir.js';

const names = Object.keys(variableParsers) as (keyof Variables)[];
const isOwn = (name: string) => /^(RAFT|QUORATE)_/i.test(name);

/** The files from which a transport has its certificates, and the way to give it renewed ones. */
interface TlsSource {
  readonly tls: NonNullable<ReturnType<typeof peerTlsPaths>>;
  readonly allowedPeers: readonly string[] | undefined;
  readonly renew: (tls: TcpTls) => void;
}

const tlsSources = new WeakMap<Transport, TlsSource>();

/** undefined unless `fromEnvironment` has created the transport with TLS. */
export function tlsSourceOf(transport: Transport): TlsSource | undefined {
  return tlsSources.get(transport);
}

/** @inline */
type Environment = Readonly<Record<string, string | undefined>>;

/**
 * The options of a node from `RAFT_NODE_ID`, `RAFT_INITIAL_MEMBERS`, `RAFT_VOLUME_DIR`, `RAFT_HOLD_FEATURES` and the
 * variables for its address and TLS. Without variables, it is a single node that opens no port. With `NODE_ENV=production`, such
 * a node needs `RAFT_BOOTSTRAP=on` once, for a new volume and for one from development.
 * A peer port on a network address needs TLS, or `QUORATE_INSECURE=on`.
 * @throws RaftError `invalid-argument`, which names the variable
 */
export function fromEnvironment(
  environment: Environment = process.env,
): Placement & Pick<RaftNodeOptions<unknown>, 'holdFeatures'> {
  rejectOptions(environment);
  // A file's byte order mark may have become part of its first name.
  const given = Object.entries(plainVariables(environment)).map(
    ([name, text]) => [name.trim(), text] as const,
  );
  const texts = withoutBlanks(Object.fromEntries(given.filter(([name]) => isOwn(name))));
  reject(...misspellings(texts, (setting) => setting in variableParsers));
  const variables = variablesOf(texts);
  const member = isAlone(texts) ? inMemory() : memberOf(variables, Object.keys(texts));
  const { RAFT_VOLUME_DIR = applicationVolumeDir(texts), RAFT_HOLD_FEATURES: holdFeatures } =
    variables;
  const { path: dir, warning } = volumeDirOf(RAFT_VOLUME_DIR);
  if (warning !== null) warn(warning);
  const listed = variables.RAFT_INITIAL_MEMBERS?.length ?? 0;
  const purpose = purposeOf({ ...texts, NODE_ENV: environment.NODE_ENV ?? '' }, listed);
  reject(loneClusterFault(dir, purpose));
  return {
    ...member,
    ...(holdFeatures !== undefined && { holdFeatures }),
    log: recordingPurpose(fileLog({ dir }), dir, purpose),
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

function reject(...results: (string | null)[]): void {
  const faults = results.filter((fault) => fault !== null);
  if (faults.length === 0) return;
  throw refusal('invalid-argument', faults.map((fault) => fault.replace(/\.?$/, '.')).join('\n'));
}

function variablesOf(texts: Readonly<Record<string, string>>): Variables {
  const variables: Record<string, unknown> = {};
  for (const [given, text] of Object.entries(texts)) {
    const name = names.find((known) => known === given);
    if (name === undefined) {
      if (given.startsWith('RAFT_')) {
        warn(
          `${given} is ignored. The library reads ${names.join(', ')}. Pass other settings as options of the node, such as timing and skipCommands.`,
        );
      }
      continue;
    }
    try {
      variables[name] = variableParsers[name](cleanValue(name, text));
    } catch (error) {
      reject(`${name} ${messageOf(error)}`);
    }
  }
  return variables;
}

function memberOf(variables: Variables, given: string[]): Omit<Placement, 'log' | 'snapshots'> {
  const { RAFT_NODE_ID: id = '', RAFT_INITIAL_MEMBERS: members = [] } = variables;
  const others = given.filter(isClusterVariable).join(', ');
  must(
    members.length > 0,
    'RAFT_INITIAL_MEMBERS',
    `like n1=host1:9000,n2=host2:9000,n3=host3:9000: it is needed with ${others}`,
  );
  checkId('RAFT_NODE_ID', id);
  reject(...peerContradictions({ ...variables, RAFT_NODE_ID: id }));
  const { host, port, address } = peerEndpoint(variables);
  const listen = { host, port };
  const tls = tlsOf(variables);
  const { RAFT_TLS_ALLOWED_PEERS: allowedPeers, QUORATE_INSECURE: isInsecure = false } = variables;
  reject(openPeerPortFault(listen, { hasTls: tls !== null, isInsecure }));
  const transport = tcpTransport({ listen, advertise: address, ...(tls && { tls }), allowedPeers });
  const paths = peerTlsPaths(variables);
  if (paths !== null) {
    tlsSources.set(transport, {
      tls: paths,
      allowedPeers,
      renew: (pems) => transport.setTls(pems),
    });
  }
  return { id, transport, initialMembers: members, foundingWaitMs: quietMs };
}

function tlsOf(variables: Variables): TcpTls | null {
  const paths = peerTlsPaths(variables);
  try {
    return paths && readPeerPems(peerFiles(paths), variables.RAFT_TLS_ALLOWED_PEERS);
  } catch (error) {
    throw refusal('invalid-argument', `${messageOf(error)}.`);
  }
}

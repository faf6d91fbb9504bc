import type { Placement, RaftNodeOptions, TcpTls, Transport } from '@quorate/raft';
import {
  checkOptions,
  messageOf,
  must,
  nodeOptions,
  quietMs,
  refusal,
  warn,
} from '@quorate/raft/internals';
import { applicationConfigOf } from './application-config.js';
import { plainVariables } from '../parse/application-variables.js';
import { ConfigError } from '../parse/config-error.js';
import type { NodeConfig } from '../rules/node-config.js';
import { checkPeerPort } from '../rules/open-ports.js';
import { lonePlacement, peerTransport, storesOf } from './placement.js';
import { readVariables } from '../parse/read-variables.js';
import { peerFiles, readPeerPems } from '../rules/tls-files.js';
import { isOfNode, settingNames } from '../parse/variables.js';

/** The settings from which `fromEnvironment` has created a transport. */
interface Source {
  readonly config: NodeConfig;
  /** Gives the transport renewed certificates. */
  readonly renew?: (tls: TcpTls) => void;
}

const sources = new WeakMap<Transport, Source>();

/** undefined unless `fromEnvironment` has created the transport. */
export function sourceOf(transport: Transport): Source | undefined {
  return sources.get(transport);
}

/** @inline */
type Environment = Readonly<Record<string, string | undefined>>;

/**
 * The options of a node from all `RAFT_` variables, with the rules of `embed`. The result has an
 * option such as `timing` only if one of its variables is set.
 *
 * Without cluster variables, it is a single node that opens no port. Unless `NODE_ENV` is unset,
 * `development` or `test`, such a node needs `RAFT_BOOTSTRAP=on` once, for a new volume. With an id
 * or a peer address, but without `RAFT_INITIAL_MEMBERS`, the node waits until a cluster adds it, or
 * bootstraps one with `RAFT_BOOTSTRAP=on`. A peer port on a network address needs TLS, or
 * `QUORATE_INSECURE=on`.
 * @throws RaftError `invalid-argument`, which names the variable
 */
export function fromEnvironment(
  environment: Environment = process.env,
): Placement &
  Pick<
    RaftNodeOptions<unknown>,
    'timing' | 'elections' | 'limits' | 'leaseReads' | 'holdFeatures' | 'skipCommands' | 'autopilot'
  > {
  rejectOptions(environment);
  return optionsOf(environment, true);
}

/** Like `fromEnvironment`, for a caller that replaces the transport. The peer port never opens. */
export function fromEnvironmentWithoutPort(environment: Environment) {
  const ofTls = settingNames.filter((name) => name.startsWith('RAFT_TLS_'));
  const unset = Object.fromEntries(ofTls.map((name) => [name, undefined]));
  return optionsOf({ ...environment, ...unset }, false);
}

function optionsOf(
  environment: Environment,
  opensPort: boolean,
): ReturnType<typeof fromEnvironment> {
  const config = readMemberConfig(plainVariables(environment), opensPort);
  const placement = config.placement === 'alone' ? loneOf(config) : memberOf(config);
  for (const warning of config.warnings) warn(warning);
  return { ...placement, ...config.tuning };
}

/** `fromEnvironment({ dir })` would store the data in another directory. The process may have variables of any name. */
function rejectOptions(environment: Environment): void {
  const options = ['dir', 'tls', ...Object.keys(nodeOptions)].filter(
    (name) => !(name in process.env),
  );
  const given = Object.fromEntries(options.map((name) => [name, environment[name]]));
  const known = settingNames.filter(isOfNode).map((name) => [name, true] as const);
  checkOptions('fromEnvironment', given, Object.fromEntries(known));
}

function readMemberConfig(environment: Environment, opensPort: boolean): NodeConfig {
  try {
    const variables = readVariables(environment, { isRead: isOfNode, isApplication: true });
    const { texts, values, unknown } = variables;
    const hasId = 'RAFT_NODE_ID' in texts || values.RAFT_INITIAL_MEMBERS.length === 0;
    must(hasId, 'RAFT_NODE_ID', 'set beside RAFT_INITIAL_MEMBERS');
    const config = applicationConfigOf(variables, environment.NODE_ENV);
    const openPort = opensPort ? checkPeerPort(config, unknown) : [];
    return { ...config, warnings: [...config.warnings, ...openPort] };
  } catch (error) {
    throw error instanceof ConfigError ? refusal('invalid-argument', error.message) : error;
  }
}

function loneOf(config: NodeConfig): Placement {
  const placement = lonePlacement(config);
  sources.set(placement.transport, { config });
  return placement;
}

function memberOf(config: NodeConfig): Placement {
  const { id, raft, bootstrap } = config;
  const transport = peerTransport(config, tlsOf(config));
  sources.set(transport, { config, renew: (pems) => transport.setTls(pems) });
  // The only initial member bootstraps a cluster, unless it has one or is contacted by one.
  const initialMembers = bootstrap ? [{ id, address: raft.address }] : config.initialMembers;
  return { id, transport, initialMembers, foundingWaitMs: quietMs, ...storesOf(config) };
}

function tlsOf({ tls, allowedPeers }: NodeConfig): TcpTls | null {
  try {
    return tls && readPeerPems(peerFiles(tls), allowedPeers);
  } catch (error) {
    throw refusal('invalid-argument', `${messageOf(error)}.`);
  }
}

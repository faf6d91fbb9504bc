import { isLoopback } from '@quorate/contract';
import { allowedPeersFault, formatAddress, isUnspecified } from '@quorate/raft/internals';
import { httpEndpoint } from './endpoints.js';
import { listedAddress, peerEndpoint, peerTlsPaths } from './peer-endpoint.js';
import type { Values } from '../parse/variables.js';

/** Errors that concern more than one variable of a Raft node. */
export function nodeContradictions(values: Values): string[] {
  const faults: string[] = [];
  if (values.RAFT_ELECTION_MS[0] <= values.RAFT_HEARTBEAT_MS) {
    faults.push(
      `RAFT_ELECTION_MS starts at ${values.RAFT_ELECTION_MS[0]}: it must start above ${values.RAFT_HEARTBEAT_MS} (RAFT_HEARTBEAT_MS)`,
    );
  }
  const [, longestElectionMs] = values.RAFT_ELECTION_MS;
  if (values.RAFT_AUTOPILOT !== 'off' && values.RAFT_AUTOPILOT_DEAD_AFTER_MS < longestElectionMs) {
    faults.push(
      `RAFT_AUTOPILOT_DEAD_AFTER_MS=${values.RAFT_AUTOPILOT_DEAD_AFTER_MS}: it must be at least the longest election timeout, ${longestElectionMs} (RAFT_ELECTION_MS)`,
    );
  }
  return [...faults, ...peerContradictions(values)];
}

/**
 * Errors that concern more than one of the server's variables.
 * @param listedHost see `httpEndpoint`
 */
export function serverContradictions(values: Values, listedHost: string | undefined): string[] {
  return [
    ...faultsOfHost('HTTP', httpEndpoint(values, listedHost).advertise),
    ...faultsOfFiles('HTTPS', ['QUORATE_TLS_CERT_FILE', 'QUORATE_TLS_KEY_FILE'], values),
  ];
}

function peerContradictions(values: Values): string[] {
  const tlsNames = ['RAFT_TLS_CERT_FILE', 'RAFT_TLS_KEY_FILE', 'RAFT_TLS_CA_FILE'] as const;
  const faults = [
    ...faultsOfHost('RAFT', peerEndpoint(values).advertise),
    ...faultsOfList(values),
    ...faultsOfFiles('TLS between nodes', tlsNames, values),
  ];
  const id = values.RAFT_NODE_ID;
  const hasTls = peerTlsPaths(values) !== null;
  const peersFault = allowedPeersFault(values.RAFT_TLS_ALLOWED_PEERS, id, hasTls);
  if (peersFault !== null) faults.push(`RAFT_TLS_ALLOWED_PEERS must be ${peersFault}`);
  if (values.RAFT_VOLUME_DIR === undefined && (id === '.' || id === '..')) {
    faults.push(`RAFT_NODE_ID='${id}' cannot be the name of a directory: set RAFT_VOLUME_DIR`);
  }
  return faults;
}

function faultsOfHost(server: 'HTTP' | 'RAFT', advertise: string): string[] {
  if (!isUnspecified(advertise)) return [];
  return [
    `${server}_HOST='${advertise}' means all addresses of this machine: set ${server}_ADVERTISE_HOST to one that others can reach`,
  ];
}

/** For files that only work together. */
function faultsOfFiles<Name extends string>(
  purpose: string,
  names: readonly Name[],
  values: Partial<Record<NoInfer<Name>, unknown>>,
): string[] {
  const missing = names.filter((name) => values[name] === undefined);
  if (missing.length === 0 || missing.length === names.length) return [];
  return [`${purpose} needs all of ${names.join(', ')}: set ${missing.join(' and ')} too`];
}

/** Contradictions between the list of initial members and the other variables. */
function faultsOfList(values: Values): string[] {
  const { RAFT_INITIAL_MEMBERS: members, RAFT_NODE_ID: id, RAFT_HOST: host } = values;
  const listed = listedAddress(values);
  if (listed === null) {
    const similar = members.find((member) => member.id.toLowerCase() === id.toLowerCase());
    return similar === undefined
      ? []
      : [
          `RAFT_INITIAL_MEMBERS names ${similar.id}, but RAFT_NODE_ID is ${id}: use the same upper and lower case`,
        ];
  }
  if (host !== undefined || isLoopback(listed.host)) return [];
  return [
    `RAFT_INITIAL_MEMBERS has ${id} at ${formatAddress(listed)}, but this node listens only on 127.0.0.1, where others cannot reach it: set RAFT_HOST to the address to listen on, or to 0.0.0.0 for all addresses`,
  ];
}

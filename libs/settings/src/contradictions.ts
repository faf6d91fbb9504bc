import { isLoopback } from '@quorate/contract';
import { allowedPeersFault, formatAddress, isUnspecified } from '@quorate/raft/internals';
import { httpEndpoint } from './endpoints.js';
import type { Environment } from './environment.js';
import { listedAddress, peerEndpoint } from './peer-endpoint.js';

/** Files that only work together, by their purpose. */
const fileSets = {
  'TLS between nodes': ['RAFT_TLS_CERT_FILE', 'RAFT_TLS_KEY_FILE', 'RAFT_TLS_CA_FILE'],
  HTTPS: ['QUORATE_TLS_CERT_FILE', 'QUORATE_TLS_KEY_FILE'],
} as const;

/** Errors that concern more than one variable. */
export function contradictions(values: Environment): string[] {
  const faults: string[] = [];
  const peers = peerEndpoint(values);
  if (values.HTTP_SERVER_PORT === peers.port) {
    faults.push(
      `HTTP_SERVER_PORT and RAFT_SERVER_PORT are both ${values.HTTP_SERVER_PORT}: they must differ`,
    );
  }
  if (values.RAFT_ELECTION_MS[0] <= values.RAFT_HEARTBEAT_MS) {
    faults.push(
      `RAFT_ELECTION_MS starts at ${values.RAFT_ELECTION_MS[0]}: it must start above ${values.RAFT_HEARTBEAT_MS} (RAFT_HEARTBEAT_MS)`,
    );
  }
  for (const [server, { advertise }] of Object.entries({
    HTTP: httpEndpoint(values),
    RAFT: peers,
  })) {
    if (isUnspecified(advertise)) {
      faults.push(
        `${server}_HOST='${advertise}' means all addresses of this machine: set ${server}_ADVERTISE_HOST to one that others can reach`,
      );
    }
  }
  faults.push(...faultsOfList(values));
  const [, longestElectionMs] = values.RAFT_ELECTION_MS;
  if (values.RAFT_AUTOPILOT !== 'off' && values.RAFT_AUTOPILOT_DEAD_AFTER_MS < longestElectionMs) {
    faults.push(
      `RAFT_AUTOPILOT_DEAD_AFTER_MS=${values.RAFT_AUTOPILOT_DEAD_AFTER_MS}: it must be at least the longest election timeout, ${longestElectionMs} (RAFT_ELECTION_MS)`,
    );
  }
  for (const [purpose, variables] of Object.entries(fileSets)) {
    const missing = variables.filter((name) => values[name] === undefined);
    if (missing.length > 0 && missing.length < variables.length) {
      faults.push(
        `${purpose} needs all of ${variables.join(', ')}: set ${missing.join(' and ')} too`,
      );
    }
  }
  const id = values.RAFT_NODE_ID;
  const hasTls = fileSets['TLS between nodes'].every((name) => values[name] !== undefined);
  const peersFault = allowedPeersFault(values.RAFT_TLS_ALLOWED_PEERS, id, hasTls);
  if (peersFault !== null) faults.push(`RAFT_TLS_ALLOWED_PEERS must be ${peersFault}`);
  if (values.RAFT_VOLUME_DIR === undefined && (id === '.' || id === '..')) {
    faults.push(`RAFT_NODE_ID='${id}' cannot be the name of a directory: set RAFT_VOLUME_DIR`);
  }
  return faults;
}

/** Contradictions between the list of initial members and the other variables. */
function faultsOfList(values: Environment): string[] {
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

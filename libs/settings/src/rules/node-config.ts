import { join } from 'node:path';
import type { InitialMember } from '@quorate/raft';
import { nodeContradictions } from './contradictions.js';
import { checkDefaultVolume } from './default-volume.js';
import { type PeerEndpoint, portWarnings } from './endpoints.js';
import type { Purpose } from './lone-volume.js';
import { peerEndpoint, peerTlsPaths } from './peer-endpoint.js';
import { rejectFaults, type Variables } from '../parse/read-variables.js';
import { type NodeTuning, tuningOf } from './tuning.js';
import { volumeDirOf } from '../parse/volume-dir.js';

/** The settings of a Raft node. They are the same with and without the store. */
export interface NodeConfig {
  readonly id: string;
  readonly raft: PeerEndpoint;
  /**
   * A node that is `alone` is a cluster by itself, and opens no port for peers. In `memory`, it
   * also has no volume.
   */
  readonly placement: 'cluster' | 'alone' | 'memory';
  readonly volumeDir: string;
  /** Only an application's volume records its purpose, because only there a node can run alone. */
  readonly purpose?: Purpose;
  /** Whether to create a cluster of this node alone if the volume is empty. */
  readonly bootstrap: boolean;
  /** The members that create the cluster together. Empty if there is no such list. */
  readonly initialMembers: readonly InitialMember[];
  readonly tuning: NodeTuning;
  /** null when the connections between nodes are not encrypted. */
  readonly tls: TlsFiles | null;
  /** Absent if every certificate of the peers' CA is accepted, which needs a dedicated CA. */
  readonly allowedPeers?: readonly string[] | undefined;
  /** Whether the node may listen on a network address without tokens or TLS. */
  readonly isInsecure: boolean;
  /** Warnings to log at the start. */
  readonly warnings: readonly string[];
}

/**
 * PEM files: a node's certificate, its private key, and the authority that signs the certificates
 * of all nodes.
 */
type TlsFiles = Readonly<Record<'cert' | 'key' | 'ca', string>>;

/**
 * @param folder contains the default volume. null: the node has no volume
 * @throws ConfigError
 */
export function nodeConfigOf(variables: Variables, folder: string | null): NodeConfig {
  const { values, unknown } = variables;
  const { RAFT_NODE_ID: id, RAFT_VOLUME_DIR: given, RAFT_INITIAL_MEMBERS: initialMembers } = values;
  rejectFaults(nodeContradictions(values), unknown);
  const volume = volumeDirOf(given ?? join(folder ?? '', id));
  const isDefault = given === undefined && folder !== null;
  const raft = peerEndpoint(values);
  return {
    id,
    raft,
    placement: folder === null ? 'memory' : 'cluster',
    volumeDir: volume.path,
    bootstrap: values.RAFT_BOOTSTRAP && initialMembers.length === 0,
    initialMembers,
    tuning: tuningOf(variables),
    tls: peerTlsPaths(values),
    allowedPeers: values.RAFT_TLS_ALLOWED_PEERS,
    isInsecure: values.QUORATE_INSECURE,
    warnings: [
      ...unknown.values(),
      ...(isDefault ? checkDefaultVolume(volume.path, variables) : []),
      ...(volume.warning === null ? [] : [volume.warning]),
      ...portWarnings(raft),
    ],
  };
}

// Turns a node's settings into the library's stores and transport.
import { join } from 'node:path';
import {
  fileLog,
  fileSnapshots,
  inMemory,
  StorageError,
  type TcpTls,
  tcpTransport,
  type Transport,
} from '@quorate/raft';
import { refusal } from '@quorate/raft/internals';
import { recordingPurpose } from '../rules/lone-volume.js';
import type { NodeConfig } from '../rules/node-config.js';

/** The stores for the log and the snapshots of a node. */
export function storesOf({ volumeDir, purpose }: NodeConfig) {
  const log = fileLog({ dir: volumeDir });
  return {
    log: purpose === undefined ? log : recordingPurpose(log, volumeDir, purpose),
    snapshots: fileSnapshots({ dir: join(volumeDir, 'snapshots') }),
  };
}

/** @param tls the content of the node's TLS files; null without them */
export function peerTransport({ raft, allowedPeers }: NodeConfig, tls: TcpTls | null) {
  const { host, port, address } = raft;
  return tcpTransport({
    listen: { host, port },
    advertise: address,
    ...(tls && { tls }),
    allowedPeers,
  });
}

/** The options of a node that is a cluster by itself, and opens no peer port. */
export function lonePlacement(config: NodeConfig) {
  const single = inMemory();
  const checkAlone: Transport['checkAlone'] = ({ members, hold }) => {
    // No peer can end this wait.
    if (hold !== null) throw new StorageError('corrupt', hold);
    if (members.every(({ id }) => id === single.id)) return;
    const list = members.map(({ id, address }) => `${id}=${address}`).join();
    throw refusal(
      'invalid-argument',
      `The volume ${config.volumeDir} belongs to a cluster with other members, but this node has no peer address, so they cannot reach it. ` +
        `Set RAFT_NODE_ID=${single.id} and RAFT_INITIAL_MEMBERS=${list}, and the RAFT_HOST and RAFT_TLS variables that this node had.`,
    );
  };
  const transport: Transport = Object.assign(single.transport, { checkAlone });
  return { ...single, ...(config.placement !== 'memory' && storesOf(config)), transport };
}

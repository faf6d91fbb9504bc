import { type Faults, faultyTransport, tcpTransport, type Transport } from '@quorate/raft';
import type { Config } from '../config/config.js';
import type { Certificates } from '../tls/certificates.js';

/** The connections of a node to its peers. */
export interface PeerTransport {
  readonly transport: Transport;
  /** Injected faults on these connections; null without `QUORATE_CHAOS=on`. */
  readonly faults: Faults | null;
}

export function peerTransport({ raft, chaos }: Config, { peers }: Certificates): PeerTransport {
  const { host, port } = raft;
  const tcp = tcpTransport({
    listen: { host, port },
    advertise: raft.address,
    ...(peers !== null && { tls: peers.pem }),
  });
  peers?.onRenewal((tls) => tcp.setTls(tls));
  if (!chaos) return { transport: tcp, faults: null };
  const transport = faultyTransport(tcp);
  return { transport, faults: transport.faults };
}

import { Inject, Injectable } from '@nestjs/common';
import { Certificates, type Config } from '@quorate/embed/internals';
import { type Faults, faultyTransport, tcpTransport, type Transport } from '@quorate/raft';
import { CONFIG } from '../config/config.module.js';

/** The connections of this node to its peers. */
@Injectable()
export class PeerTransport {
  readonly transport: Transport;
  /** Injected faults on these connections; null without `QUORATE_CHAOS=on`. */
  readonly faults: Faults | null;

  constructor(@Inject(CONFIG) { raft, chaos }: Config, { peers: certificate }: Certificates) {
    const { host, port } = raft;
    const tcp = tcpTransport({
      listen: { host, port },
      advertise: raft.address,
      ...(certificate !== null && { tls: certificate.pem }),
    });
    certificate?.onRenewal((tls) => tcp.setTls(tls));
    const faulty = chaos ? faultyTransport(tcp) : null;
    this.transport = faulty ?? tcp;
    this.faults = faulty?.faults ?? null;
  }
}

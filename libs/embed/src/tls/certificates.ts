import type { Config } from '../config/config.js';
import { isLoopback } from '../config/endpoints.js';
import type { Log } from '../log/log.js';
import { Certificate } from './certificate.js';
import { httpsProof, peerProof } from './proofs.js';

/** The certificates of this node. */
export class Certificates {
  /** For clients; null without HTTPS. */
  readonly https: Certificate | null;
  /** For connections between nodes; null without TLS. */
  readonly peers: Certificate<'ca'> | null;

  /**
   * @param ended stops following the files
   * @throws Error that names the variable of a wrong file
   */
  constructor({ id, http, allowedHosts, https, tls }: Config, log: Log, ended: AbortSignal) {
    const forPeers = tls && {
      cert: { variable: 'RAFT_TLS_CERT_FILE', path: tls.cert },
      key: { variable: 'RAFT_TLS_KEY_FILE', path: tls.key },
      ca: { variable: 'RAFT_TLS_CA_FILE', path: tls.ca },
    };
    const forClients = https && {
      cert: { variable: 'QUORATE_TLS_CERT_FILE', path: https.cert },
      key: { variable: 'QUORATE_TLS_KEY_FILE', path: https.key },
    };
    const hosts = [
      http.advertise,
      ...allowedHosts,
      ...(isLoopback(http.host) ? ['localhost'] : []),
    ];
    this.https =
      forClients &&
      new Certificate<'key'>(forClients, httpsProof(hosts, forPeers?.ca ?? null), log, ended);
    this.peers = forPeers && new Certificate<'ca'>(forPeers, peerProof(id), log, ended);
  }
}

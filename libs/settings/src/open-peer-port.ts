import type { HostAndPort } from '@quorate/raft/internals';

const loopback = /^(localhost|::1|127\.[\d.]+)$/;

/** The peer port asks for no access token, so only TLS keeps strangers out. */
export function openPeerPortFault(
  { host, port }: HostAndPort,
  { hasTls, isInsecure }: { readonly hasTls: boolean; readonly isInsecure: boolean },
): string | null {
  if (hasTls || isInsecure || loopback.test(host)) return null;
  return (
    `RAFT_HOST=${host} needs TLS: anyone who can reach the peer port ${port} could act as a member, and read and change all data. ` +
    "Set RAFT_TLS_CERT_FILE, RAFT_TLS_KEY_FILE and RAFT_TLS_CA_FILE on all nodes; 'quorate init' creates these files. " +
    'If only the nodes can reach that port, or the other members already run without TLS, set QUORATE_INSECURE=on.'
  );
}

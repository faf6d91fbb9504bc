// The settings with which a node must not start, whether `quorate node`, `embed` or `fromEnvironment` has read them. Each rule returns
// the error message, or null.
import { X509Certificate } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { type HostAndPort, identityPath } from '@quorate/raft/internals';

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

/** The subject of each CA that `quorate init` has created. */
const ownAuthority = 'CN=Quorate authority';

/**
 * For a node without `RAFT_TLS_ALLOWED_PEERS`, which admits every certificate of its CAs. A CA counts as dedicated to the cluster if
 * `quorate init` has created it, or if it is an intermediate that the operator has marked as trusted. The mark means nothing on a
 * root, because the bundles of operating systems have it too.
 * @param ca the text of `RAFT_TLS_CA_FILE`
 * @returns a message without a final full stop, to follow the file's name
 */
export function sharedCaFault(ca: string): string | null {
  for (const block of ca.split(/(?=-----BEGIN )/)) {
    let certificate: X509Certificate;
    try {
      certificate = new X509Certificate(block);
    } catch {
      // TLS trusts no block that OpenSSL cannot read.
      continue;
    }
    const { subject = '', issuer } = certificate as Partial<X509Certificate>;
    const isMarkedIntermediate = block.startsWith('-----BEGIN TRUSTED') && subject !== issuer;
    if (subject === ownAuthority || isMarkedIntermediate) continue;
    return (
      `the certificate authority (CA) '${subject.replaceAll('\n', ', ')}' may sign other services too, and each of them could act as a member. ` +
      'List the ids of all nodes in RAFT_TLS_ALLOWED_PEERS, such as n1,n2,n3, and restart the node. ' +
      'For a dedicated intermediate CA, which needs no list, see docs/operations/secure.md'
    );
  }
  return null;
}

/**
 * For a node without cluster variables. In production, it is probably a replica that lacks them, or a one-off command.
 * @param nodeEnv `NODE_ENV` among the given variables, which overrides that of the process
 */
export function loneClusterFault(volumeDir: string, nodeEnv: string | undefined): string | null {
  const isProduction = (nodeEnv ?? process.env.NODE_ENV) === 'production';
  if (!isProduction || hasCluster(volumeDir)) return null;
  return (
    `NODE_ENV is production, and this node has no cluster variables. It would create a new cluster in ${volumeDir}, whose writes no other replica sees. ` +
    'A replica needs RAFT_NODE_ID and RAFT_INITIAL_MEMBERS. ' +
    "A seed command or a cron job must connect to your cluster, with connect(url) or RaftModule's option url. " +
    'To run a single node on purpose, set RAFT_BOOTSTRAP=on.'
  );
}

/** A volume that cannot be read counts too, because opening it reports the cause. */
function hasCluster(volumeDir: string): boolean {
  try {
    const identity = JSON.parse(readFileSync(identityPath(volumeDir), 'utf8')) as {
      clusterId: unknown;
    };
    return identity.clusterId !== null;
  } catch (error) {
    return (error as NodeJS.ErrnoException).code !== 'ENOENT';
  }
}

import { X509Certificate } from 'node:crypto';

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

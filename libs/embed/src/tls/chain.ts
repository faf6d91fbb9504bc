import { X509Certificate } from 'node:crypto';
import type { PemFile } from '@quorate/settings';

/** Leaves out damaged certificates. */
function certificatesIn(text: string): X509Certificate[] {
  const blocks = text.match(/-----BEGIN [\w ]*CERTIFICATE-----[^-]*-----END [\w ]*-----/g) ?? [];
  return blocks.flatMap((block) => {
    try {
      return [new X509Certificate(block)];
    } catch {
      return [];
    }
  });
}

interface Link {
  readonly certificate: X509Certificate;
  readonly file: PemFile;
  readonly expiresAt: Date;
}

interface Sources<Value> {
  readonly cert: Value;
  readonly ca?: Value;
}

/** A node's certificate and the certificates that have signed it, as far as the files have them. Other certificates in the files do not count. */
export class Chain {
  readonly own: Link;
  readonly firstToExpire: Link;
  /** The certificates of the CAs, nearest first. */
  readonly signers: Link[] = [];
  /** Equal for two chains that end at the same authority. */
  readonly authority: string;

  constructor(files: Sources<PemFile>, pem: Sources<string>) {
    const others = new Set([...linksIn(files.ca, pem.ca), ...linksIn(files.cert, pem.cert)]);
    let last = linkOf(files.cert, new X509Certificate(pem.cert));
    this.own = last;
    this.firstToExpire = last;
    while (!isSignedBy(last, last)) {
      const signer = [...others].find((each) => isSignedBy(last, each));
      if (signer === undefined) break;
      others.delete(signer);
      this.signers.push(signer);
      if (signer.expiresAt < this.firstToExpire.expiresAt) this.firstToExpire = signer;
      last = signer;
    }
    const { publicKey, issuer } = last.certificate;
    this.authority = isSignedBy(last, last)
      ? publicKey.export({ type: 'spki', format: 'der' }).toString('hex')
      : issuer;
  }

  /** Names the certificate that expires first, for a message. */
  get expiring(): string {
    const { firstToExpire: first, own } = this;
    const which =
      first === own ? 'certificate' : `certificate authority ${first.certificate.subject}`;
    return `${first.file.variable}: the ${which}`;
  }
}

/** The latest first, because a file may have an authority's certificate from before and after its renewal. */
function linksIn(file: PemFile | undefined, text = ''): Link[] {
  if (file === undefined) return [];
  return certificatesIn(text)
    .map((certificate) => linkOf(file, certificate))
    .sort((a, b) => b.expiresAt.getTime() - a.expiresAt.getTime());
}

function linkOf(file: PemFile, certificate: X509Certificate): Link {
  return { certificate, file, expiresAt: new Date(certificate.validTo) };
}

function isSignedBy({ certificate }: Link, { certificate: signer }: Link): boolean {
  return certificate.checkIssued(signer) && certificate.verify(signer.publicKey);
}

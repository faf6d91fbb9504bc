import { createPrivateKey, X509Certificate } from 'node:crypto';
import { isIP } from 'node:net';
import { createSecureContext } from 'node:tls';
import { messageOf } from '@quorate/raft/internals';
import { decodeText, readSecretFile } from '@quorate/system';
import { sharedCaFault } from './shared-ca.js';

/** A PEM file, and the variable that names it. */
export interface PemFile {
  readonly variable: string;
  readonly path: string;
}

/** A value for each file. The names are those of the TLS options of Node.js: `cert`, `key`, `ca`. */
export type Each<Name extends string, Value> = Readonly<Record<Name | 'cert' | 'key', Value>>;

export function fileError({ variable }: PemFile, reason: string): Error {
  return new Error(`${variable}: ${reason}`);
}

/** @throws Error that names the variable and the cause, if no server can be started with these files */
export function readPems<Name extends string>(files: Each<Name, PemFile>): Each<Name, string> {
  const pem = Object.fromEntries(
    Object.entries<PemFile>(files).map(([name, file]) => [name, readPem(file)]),
  ) as Each<Name, string>;
  checkKeyPair({ cert: files.cert.variable, key: files.key.variable }, pem);
  try {
    createSecureContext(pem);
  } catch (error) {
    throw fileError(files.cert, `the TLS certificates are invalid: ${(error as Error).message}`);
  }
  return pem;
}

/** The files for TLS between nodes. */
export function peerFiles(paths: Each<'ca', string>): Each<'ca', PemFile> {
  return {
    cert: { variable: 'RAFT_TLS_CERT_FILE', path: paths.cert },
    key: { variable: 'RAFT_TLS_KEY_FILE', path: paths.key },
    ca: { variable: 'RAFT_TLS_CA_FILE', path: paths.ca },
  };
}

/** @throws Error as `readPems` does, and if the CA file is empty or would admit other services */
export function readPeerPems(
  files: Each<'ca', PemFile>,
  allowedPeers: readonly string[] | undefined,
): Each<'ca', string> {
  const pem = readPems<'ca'>(files);
  parseCertificate(files.ca.variable, pem.ca);
  const fault = allowedPeers === undefined ? sharedCaFault(pem.ca) : null;
  if (fault !== null) throw fileError(files.ca, fault);
  return pem;
}

export function readPem({ variable, path }: PemFile): string {
  return separatePemBlocks(decodeText(readSecretFile(variable, path)));
}

export function isFor(certificate: X509Certificate, host: string): boolean {
  return (isIP(host) === 0 ? certificate.checkHost(host) : certificate.checkIP(host)) !== undefined;
}

/** Files without a final line break are often concatenated, and OpenSSL cannot read two blocks that share a line. */
function separatePemBlocks(text: string): string {
  return text.replaceAll(/(-----END [\w ]+-----)\s*/g, '$1\n');
}

/** Returns the first certificate in the text of a file. */
export function parseCertificate(variable: string, pem: string): X509Certificate {
  return parsePem(variable, 'a certificate in PEM format', () => new X509Certificate(pem));
}

/** @throws Error unless the files hold a certificate and its private key */
function checkKeyPair(variables: KeyPair, pem: KeyPair): void {
  const certificate = parseCertificate(variables.cert, pem.cert);
  const content = 'a private key in PEM format, without a passphrase';
  const key = parsePem(variables.key, content, () => createPrivateKey(pem.key));
  if (certificate.checkPrivateKey(key)) return;
  throw new Error(
    `${variables.key} must hold the key of the first certificate in ${variables.cert}. Put the node's own certificate before those of its CAs`,
  );
}

type KeyPair = Readonly<Record<'cert' | 'key', string>>;

function parsePem<Value>(variable: string, content: string, parse: () => Value): Value {
  try {
    return parse();
  } catch (cause) {
    throw new Error(`${variable} must hold ${content} (${messageOf(cause)})`, { cause });
  }
}

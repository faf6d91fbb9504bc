// An error names the variable of a file and never its value, which may be the secret itself in place of its path.
import { createPrivateKey, X509Certificate } from 'node:crypto';
import { lstatSync, readFileSync } from 'node:fs';
import { getSystemErrorMap } from 'node:util';
import { messageOf } from '../any-error.js';

/**
 * Reads a file with tokens, keys or certificates.
 * @param setting the variable or option that names it
 */
export function readSecretFile(setting: string, path: string): Buffer {
  try {
    return readFileSync(path);
  } catch (error) {
    const { errno = 0, code } = error as NodeJS.ErrnoException;
    const reason = getSystemErrorMap().get(errno)?.join(': ') ?? code;
    // `quorate init` links the tokens file into each node's folder, which is then copied to another machine.
    const advice =
      code === 'ENOENT' && lstatSync(path, { throwIfNoEntry: false })
        ? 'It is a link to a missing file. Copy the file itself, for example with scp -r, cp -rL, rsync -rL or tar -h'
        : 'It must be the path of a readable file';
    // oxlint-disable-next-line preserve-caught-error -- The system's error quotes the path.
    throw new Error(`${setting} cannot be read: ${reason}. ${advice}`);
  }
}

/** Files without a final line break are often concatenated, and OpenSSL cannot read two blocks that share a line. */
export function separatePemBlocks(text: string): string {
  return text.replaceAll(/(-----END [\w ]+-----)\s*/g, '$1\n');
}

/** Returns the first certificate in the text of a file. */
export function parseCertificate(variable: string, pem: string): X509Certificate {
  return parsePem(variable, 'a certificate in PEM format', () => new X509Certificate(pem));
}

/** @throws Error unless the files hold a certificate and its private key */
export function checkKeyPair(variables: KeyPair, pem: KeyPair): void {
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

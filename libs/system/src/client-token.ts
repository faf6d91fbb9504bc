import { readFileSync, statSync } from 'node:fs';
import { readSecretFile } from './secret-file.js';
import { meantPath } from './value-syntax.js';
import { decodeText } from './text.js';

/** null if there is no token. A function returns the one that its file has now, and never throws. */
export type ClientToken = string | null | (() => string);

/**
 * Like `clientToken`, but follows the file, so that a running program outlasts a rotation.
 * @throws Error if there is no valid token now
 */
export function followedToken(file: string | undefined): ClientToken {
  const first = clientToken(file);
  // A pipe can be read only once.
  if (first === null || file === undefined || file === '-') return first;
  if (!statSync(meantPath(file)).isFile()) return first;
  let latest = first;
  return () => {
    try {
      latest = clientToken(file) ?? latest;
    } catch {
      // The file may be missing or empty while it is replaced.
    }
    return latest;
  };
}

/**
 * Returns the token that this program sends to the nodes; null if it has none.
 * @param file contains nothing but the token; `-` is standard input. Without it, the token is the variable `QUORATE_TOKEN`
 * @throws Error that says what to change. It does not contain the token
 */
export function clientToken(file: string | undefined): string | null {
  const { QUORATE_TOKEN: variable = '' } = process.env;
  const token = (file === undefined ? variable : contentOf(file)).trim();
  if (token === '' && file === undefined) return null;
  if (/^[\x21-\x7e]+$/.test(token)) return token;
  const source = file === undefined ? 'QUORATE_TOKEN' : 'The file of --token-file';
  if (token === '') throw new Error(`${source} is empty. It must contain only a token.`);
  const extra = /^Bearer\s/i.test(token) ? '"Bearer "' : 'its role and name';
  throw new Error(`${source} must contain only a token, without ${extra}.`);
}

function contentOf(file: string): string {
  return decodeText(
    file === '-' ? readFileSync(0) : readSecretFile('--token-file', meantPath(file)),
  );
}

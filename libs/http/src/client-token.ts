import { meantPath, readSecretFile } from './settings.js';
import { decodeText } from './text-file.js';

/**
 * Returns the token that this program sends to the nodes; null if it has none.
 * @param file contains nothing but the token. Without it, the token is the variable `QUORATE_TOKEN`
 * @throws Error that says what to change. It does not contain the token
 */
export function clientToken(file: string | undefined): string | null {
  const { QUORATE_TOKEN: variable = '' } = process.env;
  const token = (file === undefined ? variable : contentOf(file)).trim();
  if (token === '' && file === undefined) return null;
  if (/^[\x21-\x7e]+$/.test(token)) return token;
  const source = file === undefined ? 'QUORATE_TOKEN' : `The file ${file}`;
  throw new Error(`${source} must contain only a token, without its role and name.`);
}

function contentOf(file: string): string {
  return decodeText(readSecretFile('--token-file', meantPath(file)));
}

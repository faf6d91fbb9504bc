import { hash } from 'node:crypto';
import { type Role, roles } from './roles.js';

export interface Token {
  readonly role: Role;
  /** Who uses the token. */
  readonly name: string;
  /** SHA-256 of the token. All digests have the same length, so they can be compared in constant time. */
  readonly digest: Buffer;
}

/** Every request compares its token with all of them. */
const MAX_TOKENS = 1000;
const example = 'Write a role, a token and a name, for example: reader 3f9c0a… alice';

export function digestOf(token: string): Buffer {
  return hash('sha256', token, 'buffer');
}

/**
 * Reads one token from each line: `role token name`. Ignores empty lines and comments, which begin with `#`.
 * @throws Error that names the wrong line. It never contains a word of that line, which could be the token
 */
export function parseTokens(text: string): readonly Token[] {
  const tokens: Token[] = [];
  const lineOf = new Map<string, number>();
  for (const [index, line] of text.split(/\r\n|\r|\n/).entries()) {
    const words = line.replace(/(^|\s)#.*$/, '').trim();
    if (words === '') continue;
    const token = parseLine(words, index + 1);
    const digest = token.digest.toString('hex');
    const earlier = lineOf.get(digest);
    if (earlier !== undefined) {
      throw new Error(`line ${index + 1} has the same token as line ${earlier}`);
    }
    lineOf.set(digest, index + 1);
    tokens.push(token);
  }
  if (tokens.length === 0) throw new Error(`there is no token in it. ${example}`);
  if (tokens.length > MAX_TOKENS) throw new Error(`it has more than ${MAX_TOKENS} tokens`);
  return tokens;
}

function parseLine(line: string, number: number): Token {
  const [first = '', token, ...name] = line.split(/\s+/);
  const role = roles.find((each) => each === first.toLowerCase());
  if (role === undefined) {
    throw new Error(`line ${number} does not begin with ${roles.join(', ')}. ${example}`);
  }
  if (token === undefined) throw new Error(`line ${number} has no token. ${example}`);
  if (!/^[\x21-\x7e]+$/.test(token)) {
    throw new Error(
      `the token in line ${number} has a character that HTTP headers cannot have. Use letters and digits`,
    );
  }
  if (name.length === 0) throw new Error(`line ${number} has no name after the token. ${example}`);
  return { role, name: name.join(' '), digest: digestOf(token) };
}

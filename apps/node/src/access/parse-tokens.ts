import { hash } from 'node:crypto';
import { type Role, roles } from './roles.js';
import { doubtAbout, hidesLine } from './token-doubts.js';

export interface Token {
  readonly role: Role;
  /** Who uses the token; `line 3` if the name in the file may be a secret. */
  readonly name: string;
  /** SHA-256 of the token. All digests have the same length, so they can be compared in constant time. */
  readonly digest: Buffer;
}

interface Line extends Pick<Token, 'role' | 'name'> {
  readonly number: number;
  readonly token: string;
}

/** Every request compares its token with all of them. */
const MAX_TOKENS = 1000;
const example = 'Write a role, a token and a name, for example: reader 3f9c0a… alice';

export function digestOf(token: string): Buffer {
  return hash('sha256', token, 'buffer');
}

/**
 * Reads one token from each line: `role token name`. Ignores empty lines and comments, which begin with `#`.
 * @param warn gets a message for each line that is valid, but probably not what its author meant
 * @throws Error that names the wrong line. It never contains a word of that line, which could be the token
 */
export function parseTokens(text: string, warn?: (message: string) => void): readonly Token[] {
  const lines = new Map<string, Line>();
  for (const [index, whole] of text.split(/\r\n|\r|\n/).entries()) {
    const words = whole.replace(/(^|\s)#.*$/, '');
    if (hidesLine(whole.slice(words.length))) {
      warn?.(
        `line ${index + 1} seems to lack a line end after its comment. A token in a comment is not valid`,
      );
    }
    if (words.trim() === '') continue;
    const line = parseLine(words.trim(), index + 1);
    const earlier = lines.get(line.token);
    if (earlier !== undefined) {
      throw new Error(`line ${line.number} has the same token as line ${earlier.number}`);
    }
    lines.set(line.token, line);
  }
  if (lines.size === 0) throw new Error(`there is no token in it. ${example}`);
  if (lines.size > MAX_TOKENS) throw new Error(`it has more than ${MAX_TOKENS} tokens`);

  const tokens = new Set(lines.keys());
  return [...lines.values()].map(({ number, role, token, name }) => {
    const doubt = doubtAbout(token, name, tokens);
    if (doubt !== null) warn?.(`line ${number} ${doubt.text}`);
    return {
      role,
      name: doubt?.nameMayBeSecret ? `line ${number}` : name,
      digest: digestOf(token),
    };
  });
}

function parseLine(line: string, number: number): Line {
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
  return { number, role, token, name: name.join(' ') };
}

import { hash } from 'node:crypto';
import { AccessRole, type TokenScope } from '@quorate/contract';
import { takeLimits } from './parse-limits.js';
import { doubtAbout, hidesLine, slipIn } from './token-warnings.js';

const roles = AccessRole.options;
type Role = (typeof roles)[number];

export interface Token {
  readonly role: Role;
  /** Who uses the token; `line 3` if the name in the file may be a secret. */
  readonly name: string;
  /** The name as its leases and sessions have it. undefined if they have none, which only works without limits. */
  readonly owner: string | undefined;
  /** null if it may use every key. */
  readonly limits: TokenScope | null;
  /** SHA-256 of the token. All digests have the same length, so they can be compared in constant time. */
  readonly digest: Buffer;
}

/** A line with a token, as it is written. */
export interface TokenLine extends Pick<Token, 'role' | 'name' | 'limits'> {
  readonly number: number;
  /** The text of the role or the limits. */
  readonly rights: string;
  readonly token: string;
  /** Whether the name can be shown. */
  readonly isNameSafe: boolean;
}

type Line = Omit<TokenLine, 'isNameSafe'>;

/** @param ignoredLine the number of the line, if it gives no access */
type Warn = (message: string, ignoredLine?: number) => void;

/** Every request compares its token with all of them. */
const MAX_TOKENS = 1000;
const MAX_OWNER_BYTES = 100;
const example = 'Write a role, a token and a name, for example: reader 3f9c0a… alice';

export function digestOf(token: string): Buffer {
  return hash('sha256', token, 'buffer');
}

/** The same for files that give the same access. Members with different releases compare it, so it must not change. */
export function digestOfAll(tokens: readonly Token[]): string {
  const lines = tokens.map(({ digest, role, owner, limits }) =>
    JSON.stringify([digest.toString('hex'), role, owner, limits?.read, limits?.write]),
  );
  return hash('sha256', lines.toSorted().join('\n'));
}

/**
 * Reads one token from each line: `role token name`, where limits can take the place of the role.
 * Ignores empty lines and comments, which begin with `#`.
 * @param warn gets a message for each line that is probably not what its author meant, and for each that is left out
 * @throws Error that names the wrong line. It never contains a word of that line, which could be the token
 */
export function parseTokens(text: string, warn?: Warn): readonly Token[] {
  return parseTokenLines(text, warn).map(({ number, role, token, name, limits, isNameSafe }) => ({
    role,
    name: isNameSafe ? name : `line ${number}`,
    // A line gets another number when the file changes, so that number must own nothing. A limited token needs an owner for its leases.
    owner: isNameSafe
      ? ownerOf(name)
      : limits === null
        ? undefined
        : hash('sha256', name).slice(0, 32),
    limits,
    digest: digestOf(token),
  }));
}

/** Like `parseTokens`, for a program that edits the file. */
export function parseTokenLines(text: string, warn?: Warn): TokenLine[] {
  const lines = new Map<string, Line>();
  for (const [index, whole] of text.split(/\r\n|\r|\n/).entries()) {
    const number = index + 1;
    const { limits, rest } = takeLimits(whole, number, warn);
    const content = rest.replace(/(^|\s)#.*$/, '');
    if (hidesLine(rest.slice(content.length))) {
      warn?.(
        `line ${number} seems to lack a line end after its comment. A token in a comment is not valid`,
      );
    }
    const words = Array.from(content.match(/\S+/g) ?? []);
    if (limits === null && words.length === 0) continue;
    const role = limits === null ? parseRole(words.shift(), number) : roleOf(limits);
    const rights = limits === null ? role : whole.slice(0, whole.length - rest.length).trim();
    const slip = slipIn(rights, words);
    if (slip !== null) {
      warn?.(`line ${number} gives no access, because ${slip}`, number);
      continue;
    }
    const line = { number, role, rights, limits, ...parseWords(words, number) };
    const earlier = lines.get(line.token);
    if (earlier !== undefined) {
      throw new Error(`line ${line.number} has the same token as line ${earlier.number}`);
    }
    lines.set(line.token, line);
  }
  if (lines.size === 0) throw new Error(`there is no valid token in it. ${example}`);
  if (lines.size > MAX_TOKENS) throw new Error(`it has more than ${MAX_TOKENS} tokens`);

  const tokens = new Set(lines.keys());
  return [...lines.values()].map((line) => {
    const doubt = doubtAbout(line, tokens);
    if (doubt !== null) warn?.(`line ${line.number} ${doubt.text}`);
    return { ...line, isNameSafe: doubt?.nameMayBeSecret !== true };
  });
}

/** Every lease and session stores it. Long names that begin alike stay different owners. */
function ownerOf(name: string): string {
  if (Buffer.byteLength(name) <= MAX_OWNER_BYTES) return name;
  return `${Array.from(name).slice(0, 32).join('')}…${hash('sha256', name).slice(0, 32)}`;
}

function parseRole(word: string | undefined, number: number): Role {
  const role = roles.find((each) => each === word?.toLowerCase());
  if (role === undefined) {
    throw new Error(
      `line ${number} does not begin with ${roles.join(', ')}, or a scope such as writer:team-a/. ${example}`,
    );
  }
  return role;
}

function parseWords(
  [token, ...name]: readonly string[],
  number: number,
): Pick<Line, 'token' | 'name'> {
  if (token === undefined) throw new Error(`line ${number} has no token. ${example}`);
  if (!/^[\x21-\x7e]+$/.test(token)) {
    throw new Error(
      `the token in line ${number} has a character that HTTP headers cannot have. Use letters and digits`,
    );
  }
  if (name.length === 0) throw new Error(`line ${number} has no name after the token. ${example}`);
  return { token, name: name.join(' ') };
}

function roleOf({ write }: TokenScope): Role {
  return write.length > 0 ? 'writer' : 'reader';
}

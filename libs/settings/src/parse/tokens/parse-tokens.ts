import { hash } from 'node:crypto';
import { AccessRole, type TokenScope } from '@quorate/contract';
import { slipIn, tokensIn } from './line-rules.js';
import { takeScope } from './parse-scope.js';

const roles = AccessRole.options;
type Role = (typeof roles)[number];

export interface Token {
  readonly role: Role;
  /** Who uses the token. No word of the name is a valid token, so it may be shown. */
  readonly name: string;
  /** The name as its leases and sessions have it. */
  readonly owner: string;
  /** null if it may use every key. */
  readonly scope: TokenScope | null;
  /** SHA-256 of the token. All digests have the same length, so they can be compared in constant time. */
  readonly digest: Buffer;
}

/** A line with a token, as it is written. */
export interface TokenLine extends Pick<Token, 'role' | 'name' | 'scope'> {
  readonly number: number;
  /** The text of the role or the scope. */
  readonly rights: string;
  readonly token: string;
}

interface ParseOptions {
  /** Gets each line that can be read, but must give no access. Without it, such a line is an error. */
  readonly skip?: ((message: string, number: number) => void) | undefined;
}

type OnSlip = (slip: string, number: number) => void;

/** An error names this many invalid lines, so that one edit can correct them all. */
const MAX_FAULTS = 10;
/** Every request compares its token with all of them. */
const MAX_TOKENS = 1000;
const MAX_OWNER_BYTES = 100;
const lineEnd = /\r\n|\r|\n/;
const comment = /(^|\s)#.*$/;
const example = 'Write a role, a token and a name, for example: reader 3f9c0a… alice';

export function digestOf(token: string): Buffer {
  return hash('sha256', token, 'buffer');
}

/** The same for files that give the same access. Members with different releases compare it, so it must not change. */
export function digestOfAll(tokens: readonly Token[]): string {
  const lines = tokens.map(({ digest, role, owner, scope }) =>
    JSON.stringify([digest.toString('hex'), role, owner, scope?.read, scope?.write]),
  );
  return hash('sha256', lines.toSorted().join('\n'));
}

/**
 * Reads one token from each line: `role token name`, where a scope can take the place of the role.
 * Ignores empty lines and comments, which begin with `#`.
 * @throws Error that names the wrong lines. It quotes no word of them, which could be a token
 */
export function parseTokens(text: string, options?: ParseOptions): readonly Token[] {
  return parseTokenLines(text, options).map(tokenOf);
}

/**
 * What remains of the tokens in use when `parseTokens` rejects their changed file. An error in one line must not keep another line's
 * old rights. So a token gets what its line says now, and is revoked if it has no line. Only a token whose own line cannot be read
 * stays as it is, and no new token counts. A text without any of the tokens is probably another file, and changes nothing.
 */
export function tokensLeftIn(text: string, inUse: readonly Token[]): readonly Token[] {
  const known = new Map(inUse.map((token) => [token.digest.toString('hex'), token]));
  const knownIn = (part: string) =>
    tokensIn(part).flatMap((word) => known.get(digestOf(word).toString('hex')) ?? []);
  const readable: TokenLine[] = [];
  const unreadable = new Set<Token>();
  for (const [index, whole] of text.split(lineEnd).entries()) {
    try {
      const line = parseLine(whole, index + 1, () => undefined);
      if (line !== null) readable.push(line);
    } catch {
      for (const token of knownIn(whole.replace(comment, ''))) unreadable.add(token);
    }
  }
  const listed = readable.map(tokenOf);
  // Searching the whole text hashes each of its words, so that comes last.
  const isListed = ({ digest }: Token) => known.has(digest.toString('hex'));
  if (!listed.some(isListed) && knownIn(text).length === 0) return inUse;
  return inUse.flatMap((token) => {
    const lines = listed.filter(({ digest }) => digest.equals(token.digest));
    return unreadable.has(token) || lines.length > 1 ? token : lines;
  });
}

function tokenOf({ role, token, name, scope }: TokenLine): Token {
  return { role, name, owner: ownerOf(name), scope, digest: digestOf(token) };
}

/** Like `parseTokens`, for a program that edits the file. */
export function parseTokenLines(text: string, options: ParseOptions = {}): TokenLine[] {
  const lines = new Map<string, TokenLine>();
  const faults: string[] = [];
  const onSlip: OnSlip = (slip, number) => {
    if (options.skip === undefined) faults.push(`line ${number} is invalid, because ${slip}`);
    else options.skip(`line ${number} gives no access, because ${slip}`, number);
  };
  for (const [index, whole] of text.split(lineEnd).entries()) {
    if (faults.length === MAX_FAULTS) break;
    const line = parseLine(whole, index + 1, onSlip);
    if (line === null) continue;
    const earlier = lines.get(line.token);
    if (earlier !== undefined) {
      throw new Error(`line ${line.number} has the same token as line ${earlier.number}`);
    }
    lines.set(line.token, line);
  }
  if (faults.length > 0) throw new Error(faults.join('.\n'));
  if (lines.size === 0) throw new Error(`there is no valid token in it. ${example}`);
  if (lines.size > MAX_TOKENS) throw new Error(`it has more than ${MAX_TOKENS} tokens`);
  return [...lines.values()];
}

/** null if the line gives no access. */
function parseLine(whole: string, number: number, onSlip: OnSlip): TokenLine | null {
  const { scope, rest, slip: slipInScope } = takeScope(whole, number);
  const words = Array.from(rest.replace(comment, '').match(/\S+/g) ?? []);
  if (scope === null && words.length === 0) return null;
  const role = scope === null ? parseRole(words.shift(), number) : roleOf(scope);
  const rights = scope === null ? role : whole.slice(0, whole.length - rest.length).trim();
  const [token, ...name] = words;
  if (token === undefined) throw new Error(`line ${number} has no token. ${example}`);
  const slip = slipIn(rights, token, name) ?? slipInScope;
  if (slip !== null) {
    onSlip(slip, number);
    return null;
  }
  if (name.length === 0) throw new Error(`line ${number} has no name after the token. ${example}`);
  return { number, role, rights, scope, token, name: name.join(' ') };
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

function roleOf({ write }: TokenScope): Role {
  return write.length > 0 ? 'writer' : 'reader';
}

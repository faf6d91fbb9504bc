import { randomBytes } from 'node:crypto';
import { readdirSync } from 'node:fs';
import type { Draft } from './draft.js';
import { refuse } from './lists.js';

/** A line of the tokens file that has a token. The node checks it. */
export interface TokenLine {
  readonly number: number;
  /** The role or the limits, and the space up to the token. */
  readonly rights: string;
  readonly token: string;
  readonly name: string;
  readonly isReplaced: boolean;
}

/** The names of the tokens of a new cluster, by their role. */
export const firstNames = { operator: 'admin', writer: 'app', reader: 'monitoring' };

const replacedMark = '# replaced by the next line';
const tokenLine =
  /^(\s*(?:(?:(?:reader|writer):(?:"(?:[^"\\]|\\.)*"|\S*)\s+)+|[^\s#]+\s+))([^\s#]\S*)(.*?)(\s#.*)?$/i;

export function tokenLinesIn(text: string): TokenLine[] {
  return linesOf(text).flatMap((line, index) => {
    const [, rights, token, name = ''] = tokenLine.exec(line) ?? [];
    if (rights === undefined || token === undefined) return [];
    const isReplaced = line.trimEnd().endsWith(replacedMark);
    return [{ number: index + 1, rights, token, name: name.trim(), isReplaced }];
  });
}

export function createTokens(draft: Draft): void {
  let text = '';
  for (const [role, name] of Object.entries(firstNames)) {
    const token = newToken();
    text += `${role} ${token} ${name}\n`;
    draft.write(`${role}.token`, `${token}\n`);
  }
  draft.write('tokens', text);
}

/**
 * Puts a new token with the same rights and name below each chosen one, unless it has one already. Both are valid until
 * `withdrawTokens`.
 * @param list names with commas, or `all`
 */
export function replaceTokens(draft: Draft, list: string): void {
  const text = draft.read('tokens');
  const tokens = tokenLinesIn(text);
  const begun = new Set(replacementsIn(tokens).flat());
  const due = chosen(tokens, list).filter((each) => !begun.has(each));
  const lines = linesOf(text).map((line, index) => {
    const old = due.find(({ number }) => number === index + 1);
    return old === undefined
      ? line
      : `${line} ${replacedMark}\n${old.rights}${newToken()} ${old.name}`;
  });
  draft.write('tokens', lines.join('\n'));
}

/**
 * Writes each new token into the `.token` files that have the old one.
 * @returns where the clients find their new tokens
 */
export function updateTokenFiles(draft: Draft): string[] {
  const replacements = replacementsIn(tokenLinesIn(draft.read('tokens')));
  return replacements.flatMap(([old, next]) => {
    const files = readdirSync(draft.dir).filter(
      (name) =>
        name.endsWith('.token') && [old.token, next.token].includes(draft.read(name).trim()),
    );
    for (const name of files) draft.write(name, `${next.token}\n`);
    return files.length > 0 ? files : `line ${next.number} of tokens`;
  });
}

export function withdrawTokens(draft: Draft): void {
  const text = draft.read('tokens');
  const numbers = new Set(replacementsIn(tokenLinesIn(text)).map(([old]) => old.number));
  const kept = linesOf(text).filter((_, index) => !numbers.has(index + 1));
  draft.write('tokens', kept.join('\n'));
}

/** Pairs of an old token and its new one. */
function replacementsIn(tokens: readonly TokenLine[]): (readonly [TokenLine, TokenLine])[] {
  return tokens.flatMap((old, index) => {
    const next = tokens[index + 1];
    if (!old.isReplaced) return [];
    if (next?.name === old.name) return [[old, next] as const];
    throw new Error(
      `Line ${old.number} of tokens is marked as replaced, but no token of its name follows. Nothing was changed. Delete that line, or its comment.`,
    );
  });
}

function chosen(tokens: readonly TokenLine[], list: string): TokenLine[] {
  const names = list.split(',').flatMap((name) => name.trim().toLowerCase() || []);
  if (names.length === 0) refuse('The list names no token');
  const isNamed = (line: TokenLine, name: string) =>
    [line.name.toLowerCase(), 'all'].includes(name);
  // The message does not repeat the word, which may be a token.
  const unknown = names.findIndex((name) => !tokens.some((line) => isNamed(line, name)));
  if (unknown !== -1) {
    refuse(`No token has name ${unknown + 1} of the list. In tokens, a name follows its token`);
  }
  return tokens.filter((line) => names.some((name) => isNamed(line, name)));
}

function linesOf(text: string): string[] {
  return text.split(/\r\n|\r|\n/);
}

function newToken(): string {
  return randomBytes(24).toString('hex');
}

import { randomBytes } from 'node:crypto';
import { readdirSync } from 'node:fs';
import { parseTokenLines, type TokenLine } from '@quorate/settings';
import { messageOf } from '../errors.js';
import type { Draft } from './draft.js';
import { refuse } from './plan.js';

/** The names of the tokens of a new cluster, by their role. */
export const firstNames = { operator: 'admin', writer: 'app', reader: 'monitoring' };

const replacedMark = '# replaced by the next line';

/** @throws Error if a node would refuse the file */
export function tokenLinesIn(draft: Draft, file: string): TokenLine[] {
  const text = draft.read(file);
  try {
    return parseTokenLines(text);
  } catch (cause) {
    throw new Error(
      `A node would reject ${draft.pathOf(file)}: ${messageOf(cause)}. Nothing was changed.`,
      { cause },
    );
  }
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
 * Puts a new token with the same rights and name below each chosen token, unless that token is already being replaced.
 * Both tokens are valid until `withdrawTokens`.
 * @param list names with commas, or `all`
 */
export function replaceTokens(draft: Draft, list: string): void {
  const begun = new Set(
    replacementsIn(draft)
      .flat()
      .map(({ number }) => number),
  );
  const due = chosen(tokenLinesIn(draft, 'tokens'), list).filter(
    ({ number }) => !begun.has(number),
  );
  const lines = linesOf(draft).map((line, index) => {
    const old = due.find(({ number }) => number === index + 1);
    return old === undefined
      ? line
      : `${line} ${replacedMark}\n${old.rights} ${newToken()} ${old.name}`;
  });
  draft.write('tokens', lines.join('\n'));
}

/**
 * Writes each new token into the `.token` files that have the token it replaces.
 * @returns where the clients find their new tokens
 */
export function updateTokenFiles(draft: Draft): string[] {
  return replacementsIn(draft).flatMap(([old, next]) => {
    const files = readdirSync(draft.dir).filter(
      (name) =>
        name.endsWith('.token') && [old.token, next.token].includes(draft.read(name).trim()),
    );
    for (const name of files) draft.write(name, `${next.token}\n`);
    return files.length > 0 ? files : `line ${next.number} of tokens`;
  });
}

/** @returns the names whose old tokens are removed */
export function withdrawTokens(draft: Draft): string[] {
  updateTokenFiles(draft);
  const withdrawn = replacementsIn(draft).map(([old]) => old);
  const kept = linesOf(draft).filter(
    (_, index) => !withdrawn.some(({ number }) => number === index + 1),
  );
  draft.write('tokens', kept.join('\n'));
  return withdrawn.map(({ name }) => name);
}

/** Pairs of an old token and the token that replaces it. */
function replacementsIn(draft: Draft): (readonly [TokenLine, TokenLine])[] {
  const [tokens, lines] = [tokenLinesIn(draft, 'tokens'), linesOf(draft)];
  return tokens.flatMap((old, index) => {
    const next = tokens[index + 1];
    if (!lines[old.number - 1]?.trimEnd().endsWith(replacedMark)) return [];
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
    const known = new Set(tokens.map(({ name }) => name));
    refuse(
      `Word ${unknown + 1} of the list is not the name of a token. The names are ${[...known].join(', ')}`,
    );
  }
  return tokens.filter((line) => names.some((name) => isNamed(line, name)));
}

function linesOf(draft: Draft): string[] {
  return draft.read('tokens').split(/\r\n|\r|\n/);
}

function newToken(): string {
  return randomBytes(24).toString('hex');
}

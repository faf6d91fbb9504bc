import { lstatSync, readlinkSync, statSync } from 'node:fs';
import type { Draft } from './draft.js';
import { firstNames, type TokenLine, tokenLinesIn } from './tokens-file.js';

// `n1/tokens` is a link to `tokens`. It is a copy in a folder of plan 1, and after an editor has replaced the link.

/**
 * Makes sure that `tokens` can take the place of a node's copy. A copy with other tokens is set aside.
 * @returns warnings about the differences
 * @throws Error if the copy may be the one that is right
 */
export function compareCopy(draft: Draft, id: string): string[] {
  const name = `${id}/tokens`;
  if (!isCopy(draft, name)) return [];
  const [main, copy] = [tokenLinesIn(draft.read('tokens')), tokenLinesIn(draft.read(name))];
  const [lacking, extra] = [linesOnlyIn(main, copy), linesOnlyIn(copy, main)];
  const differences = [
    ...(lacking.length > 0 ? [`lacks ${numbersOf(lacking)} of tokens`] : []),
    ...(extra.length > 0 ? [`has a token in ${numbersOf(extra)} that tokens lacks`] : []),
  ].join(', and ');
  if (differences === '') return [];

  const timeOf = (file: string) => statSync(draft.pathOf(file)).mtimeMs;
  // Every copy began with these names, so one that lacks a name has been edited.
  const hasWithdrawn = Object.values(firstNames).some(
    (first) => hasName(lacking, first) && !hasName(copy, first),
  );
  if (hasWithdrawn || timeOf(name) >= timeOf('tokens')) {
    throw new Error(
      `${name} ${differences}. It may have been edited. Nothing was changed. In ${draft.dir}, give tokens exactly the lines that are valid today, delete such copies, and repeat the command.`,
    );
  }
  const outdated = `${name} was older than tokens, and is replaced. It ${differences}`;
  if (extra.length === 0) return [`${outdated}.`];
  const aside = `.old-tokens/${id}-${Math.floor(timeOf(name))}`;
  draft.write(aside, draft.read(name));
  return [
    `${outdated}. It is kept as ${aside}: if you still need such a token, add its line to tokens.`,
  ];
}

/**
 * Gives a node's folder the present tokens.
 * @param keepsCopy whether a copy stays a file. A container that mounts only this folder cannot follow a link
 * @returns whether it is a copy
 */
export function linkTokens(draft: Draft, id: string, keepsCopy: boolean): boolean {
  const name = `${id}/tokens`;
  if (keepsCopy && isCopy(draft, name)) {
    draft.write(name, draft.read('tokens'));
    return true;
  }
  const path = draft.pathOf(name);
  const isLink = lstatSync(path, { throwIfNoEntry: false })?.isSymbolicLink() ?? false;
  if (!isLink || readlinkSync(path) !== draft.pathOf('tokens')) draft.link(name, 'tokens');
  return false;
}

function isCopy(draft: Draft, name: string): boolean {
  return lstatSync(draft.pathOf(name), { throwIfNoEntry: false })?.isFile() ?? false;
}

function linesOnlyIn(lines: readonly TokenLine[], others: readonly TokenLine[]): TokenLine[] {
  const keyOf = ({ rights, token }: TokenLine) => `${rights.trim()} ${token}`;
  const keys = new Set(others.map(keyOf));
  return lines.filter((line) => !keys.has(keyOf(line)));
}

function hasName(lines: readonly TokenLine[], name: string): boolean {
  return lines.some((line) => line.name === name);
}

/** Any word of a line may be a token. */
function numbersOf(lines: readonly TokenLine[]): string {
  return lines.map(({ number }) => `line ${number}`).join(', ');
}

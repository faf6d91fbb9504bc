import { lstatSync, readlinkSync, statSync } from 'node:fs';
import type { TokenLine } from '@quorate/http';
import type { Draft } from './draft.js';
import { firstNames, tokenLinesIn } from './tokens-file.js';

// `n1/tokens` is a link to `tokens`. It is a copy in a folder of plan 1, and after an editor has replaced the link.

/**
 * Makes sure that `tokens` can take the place of a node's copy. A copy with other tokens is set aside.
 * @returns warnings about the differences
 * @throws Error if the copy may be the one that is right
 */
export function compareCopy(draft: Draft, id: string): string[] {
  const name = `${id}/tokens`;
  if (!isCopy(draft, name)) return [];
  const [main, copy] = [tokenLinesIn(draft, 'tokens'), tokenLinesIn(draft, name)];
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
  const gains = lacking.map(({ name: owner, number, isNameSafe }) =>
    isNameSafe ? `${owner} (line ${number})` : `line ${number}`,
  );
  const outdated =
    `${name} was older than tokens, and is replaced.` +
    (gains.length > 0
      ? ` These tokens become valid on ${id}: ${gains.join(', ')}. Before you copy tokens, remove those that you have withdrawn.`
      : '');
  if (extra.length === 0) return [outdated];
  const aside = `.old-tokens/${id}-${Math.floor(timeOf(name))}`;
  draft.write(aside, draft.read(name));
  return [
    `${outdated} The copy is kept as ${aside}, because tokens lacks its ${numbersOf(extra)}. If you still need such a token, add its line to tokens.`,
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
  const keyOf = ({ rights, token }: TokenLine) => `${rights} ${token}`;
  const keys = new Set(others.map(keyOf));
  return lines.filter((line) => !keys.has(keyOf(line)));
}

function hasName(lines: readonly TokenLine[], name: string): boolean {
  return lines.some((line) => line.name === name);
}

function numbersOf(lines: readonly TokenLine[]): string {
  return lines.map(({ number }) => `line ${number}`).join(', ');
}

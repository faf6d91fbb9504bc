import { lstatSync, statSync } from 'node:fs';
import type { TokenLine } from '@quorate/settings';
import type { Draft } from './draft.js';
import { firstNames, tokenLinesIn } from './tokens-file.js';

// `n1/tokens` is a link to `tokens`. It is a copy in a folder whose `cluster.json` has version 1, and after an editor has
// replaced the link.

/**
 * Makes sure that `tokens` can take the place of a node's copy. A copy with other tokens is set aside.
 * @returns warnings about the differences
 * @throws Error if the copy may be right, and `tokens` wrong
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
  // Every copy began with these names, so a copy that lacks a name has been edited.
  const hasWithdrawn = Object.values(firstNames).some(
    (first) => hasName(lacking, first) && !hasName(copy, first),
  );
  if (hasWithdrawn || timeOf(name) >= timeOf('tokens')) {
    throw new Error(
      `${name} ${differences}. It may have been edited. Nothing was changed. In ${draft.dir}, give tokens exactly the lines that are valid today, delete such copies, and run the command again.`,
    );
  }
  const gains = lacking.map(({ name: owner, number }) => `${owner} (line ${number})`);
  const outdated =
    `${name} was older than tokens, and is replaced.` +
    (gains.length > 0
      ? ` These tokens become valid on ${id}: ${gains.join(', ')}. Before you copy tokens, remove those that you have revoked.`
      : '');
  if (extra.length === 0) return [outdated];
  const aside = `.old-tokens/${id}-${Math.floor(timeOf(name))}`;
  draft.write(aside, draft.read(name));
  return [
    `${outdated} The copy is kept as ${aside}, because tokens lacks its ${numbersOf(extra)}. If you still need such a token, add its line to tokens.`,
  ];
}

/**
 * Writes the present tokens into a node's copy. It stays a file, because a container that mounts only the node's folder
 * cannot follow a link.
 * @returns false if the node has no copy
 */
export function refreshCopy(draft: Draft, id: string): boolean {
  const name = `${id}/tokens`;
  if (!isCopy(draft, name)) return false;
  draft.write(name, draft.read('tokens'));
  return true;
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

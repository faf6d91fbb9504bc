import { compareKeys, type TokenScope, maxKeyBytes } from '@quorate/contract';

// No message has a word of the line, which could be the token.

/** Each key of a request is compared with all of them. */
const MAX_PREFIXES = 100;
const example = 'For example: writer:team-a/ reader:shared/ 3f9c0a… team-a';
/** U+FEFF is invisible, so it does not end a prefix, although `\s` includes it. */
const scopeWord = /^\s*(reader|writer|operator):("(?:[^"\\]|\\.)*"\*?(?!\S)|[\S\uFEFF]*)/i;
/** A name can go on after a letter, a digit or a combining mark, as `team1` does in `team10`. */
const endsInName = /[\p{L}\p{N}\p{M}]$/u;

/** What a prefix without quotes cannot have, because its author probably meant something else. */
const slips: readonly (readonly [RegExp, string])[] = [
  [/["'`“”„‘’]/, 'a wrong quote. Only double quotes around the whole prefix count'],
  [/[,;|]|(reader|writer):/i, 'a list. Give each prefix a word of its own, with its role'],
  [/[*?^[\]]/, 'a pattern. Only the beginning of a key is compared'],
  [/[$<>{}]|%\w+%/, 'a variable or placeholder, which is not replaced'],
  [/\\|%[\da-f]{2}/i, 'an escape, which is not decoded'],
];

/**
 * Reads the words `reader:PREFIX` and `writer:PREFIX` at the beginning of a line.
 * @returns as `slip`, why the line must give no access; null if it may
 * @throws Error that names the line and the cause
 */
export function takeScope(
  line: string,
  number: number,
): { readonly scope: TokenScope | null; readonly rest: string; readonly slip: string | null } {
  const read: string[] = [];
  const write: string[] = [];
  let slip: string | null = null;
  let rest = line;
  for (let match; (match = scopeWord.exec(rest)) !== null; rest = rest.slice(match[0].length)) {
    const [, role = '', written = ''] = match;
    const where = `prefix ${read.length + 1} in line ${number}`;
    if (/operator/i.test(role)) {
      throw new Error(
        `line ${number} scopes an operator, who could still read all keys in a backup. Only reader and writer tokens can be scoped`,
      );
    }
    if (read.length === MAX_PREFIXES) {
      throw new Error(`line ${number} has more than ${MAX_PREFIXES} prefixes`);
    }
    const prefix = prefixOf(written, where);
    if (endsInName.test(prefix) && !written.endsWith('*')) {
      slip ??= `prefix ${read.length + 1} does not end with a separator, so it would cover longer names, as team1 covers team10/. End it with a separator such as /, or add * if you mean that: team1* or "team 1"*`;
    }
    read.push(prefix);
    if (/writer/i.test(role)) write.push(prefix);
  }
  const scope = read.length === 0 ? null : { read: shortest(read), write: shortest(write) };
  return { scope, rest, slip };
}

function prefixOf(written: string, where: string): string {
  if (/^(""\*?)?$/.test(written)) {
    throw new Error(
      `${where} is empty. Write it directly after the colon, or * for every key. ${example}`,
    );
  }
  const text = written.replace(/\*$/, '');
  const isQuoted = /^".*"$/s.test(text);
  const prefix = isQuoted ? unquoted(text, where) : text;
  const slip = isQuoted ? undefined : slips.find(([pattern]) => pattern.test(prefix));
  if (slip !== undefined) {
    throw new Error(
      `${where} seems to have ${slip[1]}. If the keys have such characters, put the prefix in double quotes, as in JSON`,
    );
  }
  if (isQuoted && text.endsWith('*"')) {
    throw new Error(
      `${where} ends with * inside its quotes. Put it after them, or write \\u002a if the keys have it`,
    );
  }
  if (/[\p{Surrogate}\uFFFD]/u.test(prefix)) {
    throw new Error(`${where} has a broken character. Save the file as UTF-8`);
  }
  if (Buffer.byteLength(prefix) > maxKeyBytes) {
    throw new Error(`${where} is longer than a key can be: ${maxKeyBytes} bytes`);
  }
  return prefix;
}

function unquoted(written: string, where: string): string {
  try {
    return JSON.parse(written) as string;
  } catch {
    throw new Error(`${where} is not a string of JSON. Write \\" for a quote and \\\\ for \\`);
  }
}

/** Sorted, and without those that another one covers. In that order, a prefix is directly followed by all that it covers. */
function shortest(prefixes: readonly string[]): string[] {
  const kept: string[] = [];
  for (const prefix of prefixes.toSorted(compareKeys)) {
    const last = kept.at(-1);
    if (last === undefined || !prefix.startsWith(last)) kept.push(prefix);
  }
  return kept;
}

import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { expandHome, plainValue } from '@quorate/system';

/** Text that is rarely meant as a part of a directory's name. */
const literals = {
  shellVariable: /\$[{(]?\w+[})]?/,
  windowsVariable: /%[A-Z_]\w+%/,
  template: /\{\{/,
  undefinedName: /(?<=^|[/\\])undefined(?=[/\\]|$)/,
  comment: /(?:^|\s)#/,
  quote: /["“”]|^'|'$/,
};
const anyLiteral = new RegExp(
  Object.values(literals)
    .map(({ source }) => source)
    .join('|'),
  'gi',
);

/** The directory of the volume, and a warning for the user or null. */
export interface VolumeDir {
  readonly path: string;
  readonly warning: string | null;
}

/**
 * Finds the volume that a value of `RAFT_VOLUME_DIR` means.
 *
 * Docker and systemd pass on the quotes, CR and `~` of an env file, so an existing volume may have
 * them in its directory's name. That volume takes precedence over the intended path, because the
 * node would otherwise start without its data.
 */
export function volumeDirOf(given: string, home?: string): VolumeDir {
  const intended = expandHome(given.trim().replace(/^(["'])(.*)\1$/s, '$2'), home);
  const path = existingDir(given, intended, home) ?? intended;
  const warning = path === intended ? literalWarning(path) : oddNameWarning(path, intended);
  return { path, warning };
}

/** The first existing directory that the value may name, from the most likely to the least. */
function existingDir(given: string, intended: string, home?: string): string | undefined {
  const closeSpellings = [given, expandHome(given, home), intended, given.trim()];
  return (
    closeSpellings.find(hasFiles) ??
    // These spellings are guesses, so the directory must look like a volume.
    distantSpellings(given, home).find((dir) => existsSync(join(dir, 'snapshots'))) ??
    // An empty directory with exactly the given name may be a mount for a new volume.
    (existsSync(given) ? given : undefined)
  );
}

/**
 * What a shell makes of the value, and what the value may have been before its env file was
 * corrected: the plain path, also in quotes, and each of these with a CR or a space at its end.
 */
function distantSpellings(given: string, home?: string): string[] {
  const plain = plainValue(given).replace(/^\$(HOME|\{HOME\})(?=\/)/, '~');
  const names = [expandHome(plain, home), `"${plain}"`, `'${plain}'`];
  return names.flatMap((name) => [name, `${name}\r`, `${name} `]);
}

function oddNameWarning(path: string, intended: string): string {
  return (
    `RAFT_VOLUME_DIR: using the existing directory ${JSON.stringify(path)}, not ${JSON.stringify(intended)}. ` +
    'Stop the node, and give the directory and the variable the same plain name.'
  );
}

function literalWarning(path: string): string | null {
  const literal = literalsIn(path)[0]?.[0];
  if (literal === undefined) return null;
  return `RAFT_VOLUME_DIR='${path}': ${literal.trim()} is taken as part of the directory's name. If that is not intended, write the plain path.`;
}

/**
 * The variable, comment or quote that would become the name of a new directory; null if there is
 * none. In a container, that directory would lie outside the mount.
 */
export function strayTextIn(path: string): string | null {
  const stray = literalsIn(path).find(({ index }) => {
    const nameLength = path.slice(index).search(/[/\\]|$/);
    return !existsSync(path.slice(0, index + nameLength));
  });
  return stray?.[0].trim() ?? null;
}

/** Finds what a shell or a template would have replaced or removed. */
function literalsIn(path: string) {
  return [...path.matchAll(anyLiteral)];
}

/** A directory that cannot be read counts too: opening the volume then reports the cause. */
function hasFiles(dir: string): boolean {
  try {
    return readdirSync(dir).some((name) => name !== 'lost+found');
  } catch {
    return existsSync(dir);
  }
}

import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { expandHome, plainValue } from '@quorate/system';

/** The directory of the volume, and a warning for the user or null. */
export interface VolumeDir {
  readonly path: string;
  readonly warning: string | null;
}

/**
 * Finds the volume, whatever an env file has left in the value. An existing volume may have quotes, a CR or `~` as part of its
 * directory's name.
 */
export function volumeDirOf(given: string, home?: string): VolumeDir {
  const meant = expandHome(given.trim().replace(/^(["'])(.*)\1$/s, '$2'), home);
  const path =
    [given, expandHome(given, home), meant, given.trim()].find(hasFiles) ??
    otherSpellings(given, home).find((dir) => existsSync(join(dir, 'snapshots'))) ??
    (existsSync(given) ? given : meant);
  if (path !== meant) {
    const warning =
      `RAFT_VOLUME_DIR: using the existing directory ${JSON.stringify(path)}, not ${JSON.stringify(meant)}. ` +
      'Stop the node, and give the directory and the variable the same plain name.';
    return { path, warning };
  }
  const literal = literalsIn(path)[0]?.[0];
  if (literal === undefined) return { path, warning: null };
  const warning = `RAFT_VOLUME_DIR='${path}': ${literal.trim()} is taken as part of the directory's name. If that is not intended, write the plain path.`;
  return { path, warning };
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

/** Finds what a shell or a template would have replaced or removed, but Docker and systemd pass on. */
function literalsIn(path: string) {
  return [
    ...path.matchAll(
      /\$[{(]?\w+[})]?|%[A-Z_]\w+%|\{\{|(?<=^|[/\\])undefined(?=[/\\]|$)|(?:^|\s)#|["“”]|^'|'$/gi,
    ),
  ];
}

export function holdsVolume(dir: string): boolean {
  return existsSync(join(dir, 'identity.json'));
}

/** What a shell makes of the value, and what the value may have been before its env file was corrected. */
function otherSpellings(given: string, home: string | undefined): string[] {
  const plain = plainValue(given).replace(/^\$(HOME|\{HOME\})(?=\/)/, '~');
  return [expandHome(plain, home), `"${plain}"`, `'${plain}'`].flatMap((name) => [
    name,
    `${name}\r`,
    `${name} `,
  ]);
}

/** A directory that cannot be read counts too: opening the volume then reports the cause. */
function hasFiles(dir: string): boolean {
  try {
    return readdirSync(dir).some((name) => name !== 'lost+found');
  } catch {
    return existsSync(dir);
  }
}

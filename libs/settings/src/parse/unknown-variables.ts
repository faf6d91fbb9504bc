import { closest, distance } from 'fastest-levenshtein';
import type { Texts } from './application-variables.js';
import { isPathVariable } from './values.js';
import { settingNames } from './variables.js';

const settings: readonly string[] = settingNames;
const prefix = /^(RAFT|QUORATE)_/;

export const hasPrefix = (name: string): boolean => /^\W*(RAFT|QUORATE)_/i.test(name);

/** A node may inherit these from Quorate's other programs, its scripts and its image. */
const ofOtherPrograms =
  /^QUORATE_(URL|TOKEN|COMMAND|SUPERVISED|IMAGE|FENCE|FENCING_TOKEN|RUN|NPM_CA_CERTS)$/;

/**
 * A warning for each name that looks like a setting, but is none. It omits the value, which may be
 * a secret.
 * @param meant further names that were surely or probably meant as settings
 */
export function unknownVariables(env: Texts, meant: readonly string[]): Map<string, string> {
  const warnings = Object.entries(env).flatMap(([name, value]): [string, string][] => {
    const word = wordIn(name, meant);
    if (word === undefined) return [];
    if (settings.includes(name) || ofOtherPrograms.test(name) || isFromKubernetes(name, value)) {
      return [];
    }
    const fault =
      word.length === name.length
        ? `${name} is not a setting`
        : `${word} has other characters around its name,`;
    const nearest = nearestSetting(word);
    return [
      [name, `${fault} and has no effect.${nearest === null ? '' : ` Did you mean ${nearest}?`}`],
    ];
  });
  return new Map(warnings);
}

/** Without one of these, a node is open to more clients or peers than intended. */
const vital = settings.filter((name) => /_(FILE|PEERS)$/.test(name));
export const pathSuffix = /_?(FILES?|PATH|DIR(ECTORY)?|FOLDER)$/;

/**
 * An error for each name that was almost surely meant as one of the vital settings, which is not
 * set. Other unknown names must not stop an existing node, because a downgrade leaves the settings
 * of a newer release.
 * @param meant as for `unknownVariables`
 */
export function nearMisses(
  env: Texts,
  meant: readonly string[],
  isRead: (setting: string) => boolean,
): string[] {
  return Object.keys(env).flatMap((name) => {
    if (settings.includes(name) || ofOtherPrograms.test(name)) return [];
    const word = wordIn(name, meant);
    const near = vital.filter(
      (setting) =>
        distance(name.toUpperCase(), setting) <= 2 || (word !== undefined && isNear(word, setting)),
    );
    const setting = near.length === 0 ? null : closest(word ?? name, near);
    if (setting === null || setting in env || !isRead(setting)) return [];
    return `${JSON.stringify(name)} is not a setting, and ${setting} is not set. Rename it to ${setting}, or remove it.`;
  });
}

/** Allows for another prefix, another word for a path, a typo before that word, and a missing word. */
function isNear(name: string, setting: string): boolean {
  const stemOf = (text: string) => text.replace(prefix, '').replace(pathSuffix, '');
  if (distance(stemOf(name), stemOf(setting)) <= (pathSuffix.test(name) ? 2 : 0)) return true;
  const words = name.replace(prefix, '').split('_');
  return words.length > 1 && words.every((word) => setting.split('_').includes(word));
}

/** The part of a name that was meant as a setting, in upper case. */
function wordIn(name: string, meant: readonly string[]): string | undefined {
  const upper = name.toUpperCase();
  return meant.includes(name) ? upper : /\b(RAFT|QUORATE)_\w*/.exec(upper)?.[0];
}

/** The names that are a setting without its prefix or `SERVER`, such as TOKENS_FILE, while no such setting is set. */
export function shortenedNames(env: NodeJS.ProcessEnv): string[] {
  const shortForms = (setting: string) => [
    setting.replace(prefix, ''),
    setting.replace('_SERVER', ''),
  ];
  const ofSet = settings.filter((setting) => setting in env).flatMap(shortForms);
  // A single word, such as HOST, is too common.
  return settings
    .flatMap(shortForms)
    .filter((name) => name in env && name.includes('_') && !ofSet.includes(name));
}

/** Kubernetes describes each Service in variables that begin with its name. */
function isFromKubernetes(name: string, value: string): boolean {
  return (
    /_SERVICE_(HOST$|PORT)|_PORT_\d+_(TCP|UDP|SCTP)/.test(name) ||
    (name.endsWith('_PORT') && /^(tcp|udp|sctp):\/\//.test(value))
  );
}

/** Prefers settings with all words after the prefix: RAFT_PORT means RAFT_SERVER_PORT, and not RAFT_HOST. */
function nearestSetting(name: string): string | null {
  const words = name.replace(prefix, '').split('_');
  const similar = settings.filter((setting) => words.every((word) => setting.includes(word)));
  if (similar.length > 0) return closest(name, similar);
  const isPath = pathSuffix.test(name);
  const nearest = closest(name, isPath ? settings.filter(isPathVariable) : settings);
  return prefix.test(name) || distance(name, nearest) < name.length / 2 ? nearest : null;
}

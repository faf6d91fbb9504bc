import { resolve } from 'node:path';
import { closest, distance } from 'fastest-levenshtein';
import { settingNames } from './names.js';
import { holdsVolume } from './volume-dir.js';

const settings: readonly string[] = settingNames;
const prefix = /^(RAFT|QUORATE)_/;

/** A node may inherit these from Quorate's other programs, its scripts and its image. */
const ofOtherPrograms =
  /^QUORATE_(URL|TOKEN|SUPERVISED|IMAGE|FENCE|FENCING_TOKEN|RUN|NPM_CA_CERTS)$/;

/**
 * A warning for each variable that looks like a setting, but is none. It omits the value, which may be a secret.
 * @param meant further names that were surely or probably meant as settings
 */
export function unknownVariables(env: NodeJS.ProcessEnv, meant: readonly string[]): string[] {
  return Object.entries(env).flatMap(([name, value]) => {
    const word = wordIn(name, meant);
    if (word === undefined || value === undefined) return [];
    if (settings.includes(name) || ofOtherPrograms.test(name) || isFromKubernetes(name, value)) {
      return [];
    }
    const fault =
      word.length === name.length
        ? `${name} is not a setting`
        : `${word} has other characters around its name, such as a space or a byte order mark,`;
    const nearest = nearestSetting(word);
    return [`${fault} and has no effect.${nearest === null ? '' : ` Did you mean ${nearest}?`}`];
  });
}

/** Without one of these, a node is open to more clients or peers than intended, or uses another volume. */
const vital = settings.filter((name) => /_(FILE|DIR|PEERS)$/.test(name));
const pathSuffix = /_?(FILES?|PATH|DIR(ECTORY)?|FOLDER)$/;

/**
 * Each name that was almost surely meant as one of the vital settings, which is not set. Other unknown names must not stop a node,
 * because a downgrade leaves the settings of a newer release.
 * @param meant as for `unknownVariables`
 */
export function nearMisses(env: NodeJS.ProcessEnv, meant: readonly string[]) {
  return Object.entries(env).flatMap(([name, value]) => {
    if (value === undefined || settings.includes(name) || ofOtherPrograms.test(name)) return [];
    const word = wordIn(name, meant);
    const near = vital.filter(
      (setting) =>
        distance(name.toUpperCase(), setting) <= 2 || (word !== undefined && isNear(word, setting)),
    );
    const setting = near.length === 0 ? null : closest(word ?? name, near);
    return setting === null || env[setting] !== undefined ? [] : [{ name, setting }];
  });
}

/** @param volumeDir the directory that the node would use */
export function nearMissFault(
  { name, setting }: { readonly name: string; readonly setting: string },
  volumeDir: string,
): string {
  const error = `${JSON.stringify(name)} is not a setting, and ${setting} is not set. Rename it to ${setting}, or remove it.`;
  if (setting !== 'RAFT_VOLUME_DIR') return error;
  const dir = resolve(volumeDir);
  return holdsVolume(dir)
    ? `${error} This node has stored its data in the default directory, ${dir}. Set RAFT_VOLUME_DIR to that directory, or move the data first. If the other directory holds a volume too, do not merge them.`
    : `${error} The default directory, ${dir}, holds no data.`;
}

/** Allows for another prefix, another word for a path, a typo before that word, and a missing word. */
function isNear(name: string, setting: string): boolean {
  // QUORATE_DIR, in contrast, may name the program's directory.
  if (/^RAFT_(DIR(ECTORY)?|FOLDER|PATH)$/.test(name)) return setting === 'RAFT_VOLUME_DIR';
  const stemOf = (text: string) => text.replace(prefix, '').replace(pathSuffix, '');
  const isPath = pathSuffix.test(name);
  const stem = isPath ? stemOf(name).replace(/^DATA$/, 'VOLUME') : stemOf(name);
  if (distance(stem, stemOf(setting)) <= (isPath ? 2 : 0)) return true;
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
  const nearest = closest(name, settings);
  return prefix.test(name) || distance(name, nearest) < name.length / 2 ? nearest : null;
}

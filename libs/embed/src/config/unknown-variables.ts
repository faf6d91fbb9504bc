import { closest, distance } from 'fastest-levenshtein';
import { Environment } from './environment.js';

const settings = Object.keys(Environment.shape);
const prefix = /^(RAFT|QUORATE)_/;

/** A node may inherit these from Quorate's other programs, its scripts and its image. */
const ofOtherPrograms =
  /^QUORATE_(URL|TOKEN|SUPERVISED|IMAGE|FENCE|FENCING_TOKEN|RUN|NPM_CA_CERTS|OLDER_CHECKOUT)$/;

/**
 * A warning for each variable that looks like a setting, but is none. It omits the value, which may be a secret.
 * @param meant further names that were surely or probably meant as settings
 */
export function unknownVariables(env: NodeJS.ProcessEnv, meant: readonly string[]): string[] {
  return Object.entries(env).flatMap(([name, value]) => {
    const upper = name.toUpperCase();
    const word = meant.includes(name) ? upper : /\b(RAFT|QUORATE)_\w*/.exec(upper)?.[0];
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

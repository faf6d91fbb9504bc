import { closest } from 'fastest-levenshtein';
import { Environment } from './environment.js';

const settings = Object.keys(Environment.shape);

/** A node may inherit these from Quorate's other programs and scripts. */
const ofOtherPrograms =
  /^QUORATE_(URL|TOKEN|SUPERVISED|FENCE|FENCING_TOKEN|RUN|NPM_CA_CERTS|OLDER_CHECKOUT)$/;

/** A warning for each variable that looks like a setting, but is none. It omits the value, which may be a secret. */
export function unknownVariables(env: NodeJS.ProcessEnv): string[] {
  return Object.entries(env).flatMap(([name, value]) => {
    const word = /\b(RAFT|QUORATE)_\w*/.exec(name.toUpperCase())?.[0];
    if (word === undefined || value === undefined) return [];
    if (settings.includes(name) || ofOtherPrograms.test(name) || isFromKubernetes(name, value)) {
      return [];
    }
    const fault =
      word.length === name.length
        ? `${name} is not a setting`
        : `${word} has other characters around its name, such as a space or a byte order mark,`;
    return [`${fault} and has no effect. Did you mean ${nearestSetting(word)}?`];
  });
}

/** Kubernetes describes each Service in variables that begin with its name. */
function isFromKubernetes(name: string, value: string): boolean {
  return (
    /_SERVICE_(HOST$|PORT)|_PORT_\d+_(TCP|UDP|SCTP)/.test(name) ||
    (name.endsWith('_PORT') && /^(tcp|udp|sctp):\/\//.test(value))
  );
}

/** Prefers settings with all words after the prefix: RAFT_PORT means RAFT_SERVER_PORT, and not RAFT_HOST. */
function nearestSetting(name: string): string {
  const words = name.split('_').slice(1);
  const similar = settings.filter((setting) => words.every((word) => setting.includes(word)));
  return closest(name, similar.length > 0 ? similar : settings);
}

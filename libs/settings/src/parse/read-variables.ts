import { messageOf } from '@quorate/raft/internals';
import { type Texts, withoutBlanks } from './application-variables.js';
import { ConfigError } from './config-error.js';
import { hasPrefix, nearMisses, unknownVariables } from './unknown-variables.js';
import { cleanValue, isPathVariable } from './values.js';
import { defaults, isSetting, parsers, settingNames, type Values } from './variables.js';

export type Environment = Readonly<Record<string, string | undefined>>;

/** How a program differs from `quorate node`, which reads every setting. */
export interface Reader {
  /** The other settings keep their defaults, whatever their variables hold. */
  readonly isRead?: (setting: string) => boolean;
  /** An application owns all names without Quorate's prefixes, and its empty settings are unset. */
  readonly isApplication?: boolean;
  /** Names that were meant as settings, although they lack Quorate's prefixes. */
  readonly meant?: readonly string[];
}

export interface Variables {
  /** The variables that are set, without the settings that the program does not read. */
  readonly texts: Texts;
  readonly values: Values;
  /** The names that look like settings, but are none, each with its warning. */
  readonly unknown: ReadonlyMap<string, string>;
  /** The names that had a byte order mark or spaces around them. */
  readonly trimmed: readonly string[];
}

/**
 * The first step of every reader, so that a variable has the same meaning in all programs.
 * @throws ConfigError naming each wrong variable with the reason
 */
export function readVariables(
  env: Environment,
  { isRead = () => true, isApplication = false, meant = [] }: Reader = {},
): Variables {
  const { named, trimmed } = withTrimmedNames(env);
  const isRelevant = (name: string) =>
    isSetting(name) ? isRead(name) : !isApplication || hasPrefix(name);
  const set = pickDefined(named, isRelevant);
  const texts = isApplication ? withoutBlanks(set) : set;
  // The nodes of a local cluster inherit the variables of a developer's shell.
  const isSupervised = !isApplication && texts.QUORATE_SUPERVISED === 'on';
  const misses = isSupervised ? [] : nearMisses(texts, meant, isRead);
  if (misses.length > 0) throw new ConfigError(misses);
  const unknown = unknownVariables(texts, meant);
  const values = parseValues(texts, unknown);
  return { texts, values, unknown, trimmed };
}

/** A file's byte order mark becomes a part of its first name. An exact name takes precedence. */
function withTrimmedNames(env: Environment) {
  const padded = Object.keys(env).filter((name) => !(name.trim() in env));
  const renamed = padded.map((name) => [name.trim(), env[name]] as const);
  const exact = Object.entries(env).filter(([name]) => name === name.trim());
  const named: Environment = Object.fromEntries([...renamed, ...exact]);
  return { named, trimmed: renamed.map(([name]) => name) };
}

function pickDefined(env: Environment, isPicked: (name: string) => boolean): Texts {
  const picked = Object.entries(env).filter(([name, text]) => text !== undefined && isPicked(name));
  return Object.fromEntries(picked) as Texts;
}

/** Adds the warnings about unknown names, which may show the cause. @throws ConfigError */
export function rejectFaults(faults: readonly string[], unknown: Variables['unknown']): void {
  if (faults.length > 0) throw new ConfigError([...faults, ...unknown.values()]);
}

function parseValues(texts: Texts, unknown: Variables['unknown']): Values {
  const all: Environment = { ...defaults, ...texts };
  const values: Record<string, unknown> = {};
  const faults: string[] = [];
  for (const name of settingNames) {
    const text = all[name];
    if (text === undefined) continue;
    try {
      values[name] = parsers[name](cleanValue(name, text));
    } catch (error) {
      // In place of a path, the value may be the content of a key file.
      const subject = isPathVariable(name) ? name : `${name}='${text.trim()}':`;
      faults.push(`${subject} ${messageOf(error)}`);
    }
  }
  rejectFaults(faults, unknown);
  return values as Values;
}

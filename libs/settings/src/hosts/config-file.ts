import { readFileSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { decodeText, meantPath, readTextFile } from '@quorate/system';
import { type Config, type LogConfig, logConfigOf, readConfig } from './config.js';
import { ConfigError } from '../parse/config-error.js';
import { readValue } from '../parse/config-value.js';
import { folderInUse, volumeFolders } from '../rules/default-volume.js';
import { type NodeConfig, nodeConfigOf } from '../rules/node-config.js';
import { readVariables } from '../parse/read-variables.js';
import { shortenedNames } from '../parse/unknown-variables.js';
import { isPathVariable } from '../parse/values.js';
import { isOfNode } from '../parse/variables.js';

/** Takes `--config FILE` out of the arguments. */
export function splitConfigOption(args: readonly string[]) {
  const { tokens } = parseArgs({
    args: [...args],
    options: { config: { type: 'string' } },
    strict: false,
    tokens: true,
  });
  const option = tokens
    .filter((token) => token.kind === 'option')
    .find(({ name }) => name === 'config');
  if (option?.value === undefined) return { file: null, args };
  return {
    file: meantPath(option.value),
    args: args.toSpliced(option.index, option.inlineValue ? 1 : 2),
  };
}

/**
 * Reads the settings of `quorate node`. The environment overrides the file.
 * @throws ConfigError
 */
export function readNodeConfig(
  file: string | null,
  env: NodeJS.ProcessEnv,
  terminal: boolean,
): Config {
  return withFile(file, env, (variables, meant) => readConfig(variables, terminal, meant));
}

/** The settings of a command that changes the volume of a stopped node. */
export type OfflineConfig = NodeConfig & { readonly log: LogConfig };

/**
 * The volume may be an application's, unless a file configures the node. So the command accepts
 * an application's variables, and finds its default directory.
 * @throws ConfigError
 */
export function readOfflineConfig(
  file: string | null,
  env: NodeJS.ProcessEnv,
  terminal: boolean,
): OfflineConfig {
  return withFile(file, env, (given, meant) => {
    const isRead = (name: string) => isOfNode(name) || name.startsWith('LOG_');
    const variables = readVariables(given, { isRead, isApplication: file === null, meant });
    const { RAFT_NODE_ID: id, RAFT_VOLUME_DIR: dir } = variables.values;
    const folder = file === null && dir === undefined ? folderInUse(id) : volumeFolders.node;
    return { ...nodeConfigOf(variables, folder), log: logConfigOf(variables.values, terminal) };
  });
}

function withFile<Settings extends NodeConfig>(
  file: string | null,
  env: NodeJS.ProcessEnv,
  read: (variables: NodeJS.ProcessEnv, meant: readonly string[]) => Settings,
): Settings {
  const warnings: string[] = [];
  const ofFile = file === null ? {} : variablesIn(file, warnings);
  const variables = { ...ofFile, ...env };
  try {
    const config = read(variables, [...Object.keys(ofFile), ...shortenedNames(variables)]);
    return { ...config, warnings: [...warnings, ...config.warnings] };
  } catch (error) {
    // A warning may name the cause.
    throw error instanceof ConfigError ? new ConfigError([error.message, ...warnings]) : error;
  }
}

/**
 * Reads lines of `NAME=value`. Paths are relative to the file, so its folder can be copied anywhere.
 * @throws ConfigError for any other line, which may be meant to protect the node. It quotes no value
 */
export function variablesIn(file: string, warnings: string[] = []): Record<string, string> {
  const variables: Record<string, string> = {};
  for (const [index, line] of linesOf(file).entries()) {
    if (line === '' || line.startsWith('#')) continue;
    const place = `--config ${file}, line ${index + 1}`;
    const [, name, text = ''] = /^(?:export\s+)?(\w+)\s*=\s*(.*)$/.exec(line) ?? [];
    if (name === undefined) throw new ConfigError([`${place}: must be NAME=value`]);
    if (/^(NODE|UV)_/.test(name)) {
      throw new ConfigError([`${place}: Node.js reads ${name} only from the environment`]);
    }
    const { value, fault } = readValue(name, text);
    if (fault !== null) throw new ConfigError([`${place}: ${fault}`]);
    if (Object.hasOwn(variables, name)) {
      warnings.push(`${place}: ${name} is set more than once. Only its last value counts.`);
    }
    const isRelative = isPathVariable(name) && /^[^~]/.test(value);
    variables[name] = isRelative ? resolve(dirname(file), value) : value;
  }
  if (Object.keys(variables).length === 0) {
    throw new ConfigError([`--config ${file} has no settings`]);
  }
  return variables;
}

function linesOf(file: string): string[] {
  try {
    return (file === '-' ? decodeText(readFileSync(0)) : readTextFile(file))
      .split(/\r\n|\r|\n/)
      .map((line) => line.trim());
  } catch (error) {
    throw new ConfigError([`--config ${file} cannot be read: ${(error as Error).message}`]);
  }
}

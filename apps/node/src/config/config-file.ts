import { readFileSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import { parseArgs, parseEnv } from 'node:util';
import { type Config, ConfigError, readConfig, shortenedNames } from '@quorate/embed/internals';
import { decodeText, meantPath, readTextFile } from '@quorate/http';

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
  const warnings: string[] = [];
  const ofFile = file === null ? {} : variablesIn(file, warnings);
  const variables = { ...ofFile, ...env };
  const config = readConfig(variables, terminal, [
    ...Object.keys(ofFile),
    ...shortenedNames(variables),
  ]);
  return { ...config, warnings: [...warnings, ...config.warnings] };
}

/**
 * Reads lines of `NAME=value`. Paths are relative to the file, so its folder can be copied anywhere.
 * @throws ConfigError for any other line, which may be meant to protect the node. It does not quote the line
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
    const { value = '' } = parseEnv(`value=${text}\n`) as { value?: string };
    const isPath = /_(FILE|DIR)$/.test(name) && /^[^~]/.test(value);
    if (Object.hasOwn(variables, name)) {
      warnings.push(`${place}: ${name} is set more than once. Only its last value counts.`);
    }
    variables[name] = isPath ? resolve(dirname(file), value) : value;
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

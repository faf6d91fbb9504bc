import { readFileSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import { parseArgs, parseEnv } from 'node:util';
import { type Config, ConfigError, readConfig, shortenedNames } from '@quorate/embed/internals';
import { decodeText, meantPath, readTextFile } from '@quorate/http';

const pathName = /_(FILE|DIR)$/;
/** An unquoted `#` that does not look like a comment: in `c#/data`, `node #1` or `team #a/tokens`. */
const cutPath = /^(?!["'`])[^#]*(?:(?<!\s)#|#\d|#\S+\/)/;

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
  const meant = [...Object.keys(ofFile), ...shortenedNames(variables)];
  try {
    const config = readConfig(variables, terminal, meant);
    return { ...config, warnings: [...warnings, ...config.warnings] };
  } catch (error) {
    // A warning may name the cause.
    throw error instanceof ConfigError ? new ConfigError([error.message, ...warnings]) : error;
  }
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
    const isPath = pathName.test(name) && /^[^~]/.test(value);
    const mistake = quotingMistake(name, text, value);
    if (mistake !== null) warnings.push(`${place}: ${mistake}`);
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

/** Does not repeat the value, which may be a secret in the wrong place. */
function quotingMistake(name: string, text: string, value: string): string | null {
  const keepData = name.endsWith('_DIR')
    ? ' That changes the directory, so first stop the node and move any existing data there.'
    : '';
  if (/^[“”„‘’‚]|[“”‘’]$/.test(value)) {
    return `${name} has curly quotes, which become part of its value. Use straight quotes (").${keepData}`;
  }
  if (!pathName.test(name) || !cutPath.test(text)) return null;
  return `# starts a comment, so the path in ${name} ends before it. If # is part of the path, put the path in quotes (").${keepData}`;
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

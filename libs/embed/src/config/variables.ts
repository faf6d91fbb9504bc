import {
  cleanValue,
  type Environment,
  isPathVariable,
  type ServerEnvironment,
} from '@quorate/settings';

/**
 * The environment variables do not describe a valid configuration. The message has one line per
 * error.
 */
export class ConfigError extends Error {
  constructor(faults: readonly string[]) {
    super(faults.join('\n'));
    this.name = 'ConfigError';
  }
}

/**
 * Parses the variables that a schema names.
 * @param hints further lines for the error
 * @throws ConfigError naming each wrong variable with the reason
 */
export function parseVariables<Schema extends typeof Environment | typeof ServerEnvironment>(
  schema: Schema,
  env: NodeJS.ProcessEnv,
  hints: readonly string[],
): Schema['_output'] {
  const plain = Object.keys(schema.shape).map((name) => [
    name,
    env[name] && cleanValue(name, env[name]),
  ]);
  // Compiling the schema takes longer than using it once.
  const parsed = schema.safeParse(Object.fromEntries(plain), { jitless: true });
  if (parsed.success) return parsed.data;
  const wrong = parsed.error.issues.map(({ path, message }) => {
    const name = String(path[0]);
    return isPathVariable(name)
      ? `${name} ${message}`
      : `${name}='${env[name]?.trim() ?? ''}': ${message}`;
  });
  throw new ConfigError([...wrong, ...hints]);
}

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

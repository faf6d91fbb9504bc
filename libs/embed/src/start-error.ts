import { ConfigError } from '@quorate/settings';

/**
 * An embedded node or a server has not started, and has left nothing open. The message says what to
 * change.
 */
export class StartError extends Error {
  override readonly name = 'StartError';
}

/** Runs a step that reads the configuration. @throws StartError in place of a ConfigError */
export function starting<Result>(read: () => Result): Result {
  try {
    return read();
  } catch (cause) {
    throw cause instanceof ConfigError ? new StartError(cause.message, { cause }) : cause;
  }
}

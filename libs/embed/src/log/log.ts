import type { LogLevel } from '../config/values.js';

/** Additional data of a log line, for programs that read the log. */
export type LogFields = Readonly<Record<string, unknown>>;

export interface AdministrativeChange {
  /** The name of a token, or of a user of this machine. */
  readonly who: string;
  readonly address: string;
  readonly what: string;
  /** `done`, or the status and the code of the error. */
  readonly result: string;
}

/** Where the lines of a log go. */
export type LogSink = (level: LogLevel | 'audit', text: string, fields: LogFields) => void;

/** The log of a node. */
export class Log {
  /** The tasks whose latest attempt has failed. */
  readonly #failing = new Set<string>();

  constructor(private readonly sink: LogSink) {}

  debug(text: string, fields?: LogFields): void {
    this.print('debug', text, fields);
  }

  info(text: string, fields?: LogFields): void {
    this.print('info', text, fields);
  }

  warn(text: string, fields?: LogFields): void {
    this.print('warn', text, fields);
  }

  error(text: string, fields?: LogFields): void {
    this.print('error', text, fields);
  }

  /** Logs who has made or tried a change, at every `LOG_LEVEL`. */
  audit(change: AdministrativeChange): void {
    const { who, address, what, result } = change;
    this.print('audit', `${who} at ${address}: ${what}: ${result}`, { ...change });
  }

  /** Logs an unexpected error with its stack trace. */
  failure(what: string, error: unknown): void {
    const { message, stack } = error instanceof Error ? error : new Error(String(error));
    this.error(`${what}: ${message}`, { stack });
  }

  /**
   * Runs a task that only observes the node, and must not end it. Returns null if it fails. Of several failures in a
   * row, only the first is logged.
   */
  attempt<T>(what: string, task: () => T): T | null {
    try {
      const result = task();
      this.#failing.delete(what);
      return result;
    } catch (error) {
      if (!this.#failing.has(what)) this.failure(`${what} failed`, error);
      this.#failing.add(what);
      return null;
    }
  }

  /** Never throws. */
  print(level: LogLevel | 'audit', text: string, fields: LogFields = {}): void {
    try {
      this.sink(level, text, fields);
    } catch {
      // There is no other place to report it.
    }
  }
}

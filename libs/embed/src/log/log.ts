import { isError } from '@quorate/client/internals';
import type { LogFormat, LogLevel } from '@quorate/settings';
import type { Logger } from '../options.js';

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
    const { message, stack } = isError(error) ? error : new Error(String(error));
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

interface LineOptions {
  /** Id of this node. */
  readonly node: string;
  readonly level: LogLevel;
  readonly format: LogFormat;
  /** Writes a complete line, which ends with a newline. */
  readonly write: (line: string) => void;
}

const rank: Readonly<Record<LogLevel | 'audit', number>> = {
  debug: 0,
  info: 1,
  warn: 2,
  error: 3,
  audit: 4,
};

const warningsOnConsole: Logger = {
  info: () => undefined,
  warn: (text) => console.warn(`quorate: ${text}`),
  error: (text) => console.error(`quorate: ${text}`),
};

/** For a node in a process of its own: readable text for terminals, or JSON for programs. */
export function toLines({ node, level: lowest, format, write }: LineOptions): LogSink {
  return (level, text, fields) => {
    if (rank[level] < rank[lowest]) return;
    const time = new Date().toISOString();
    if (format === 'json') {
      write(`${onOneLine(JSON.stringify({ time, level, node, text, ...fields }))}\n`);
    } else {
      const line = `${time.slice(11, 23)} ${level.toUpperCase().padEnd(5)} ${node}  ${onOneLine(text)}`;
      write(`${line}${indentedStack(fields.stack)}\n`);
    }
  };
}

/** For a node inside an application. The application's logger chooses the format and the levels. */
export function toLogger(logger = warningsOnConsole): LogSink {
  return (level, text, fields) => {
    const line = onOneLine(text) + indentedStack(fields.stack);
    if (level === 'audit') logger.info(`audit: ${line}`);
    else logger[level]?.(line);
  };
}

const controlCharacters = /[\p{Cc}\p{Zl}\p{Zp}\p{Bidi_Control}]/gu;

/** Escapes control characters as in JSON. Text from a request must not look like another log line or control the terminal. */
function onOneLine(text: string): string {
  return text.replace(controlCharacters, (character) =>
    character < ' '
      ? JSON.stringify(character).slice(1, -1)
      : `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`,
  );
}

/** Indents all lines of a stack trace. No log line starts with a space, so the trace cannot contain a forged one. */
function indentedStack(stack: unknown): string {
  if (typeof stack !== 'string') return '';
  return stack
    .split(/[\r\n\u2028\u2029]+/)
    .map((line) => `\n    ${onOneLine(line.trimStart())}`)
    .join('');
}

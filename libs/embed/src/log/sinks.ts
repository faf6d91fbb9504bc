import type { LogFormat, LogLevel } from '../config/values.js';
import type { Logger } from '../options.js';
import type { LogSink } from './log.js';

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

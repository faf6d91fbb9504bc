import type { LogLevel } from '../config/values.js';
import type { Logger } from '../options.js';
import { indentedStack, Log, type LogFields, onOneLine } from './log.js';

const warningsOnConsole: Logger = {
  info: () => undefined,
  warn: (text) => console.warn(`quorate: ${text}`),
  error: (text) => console.error(`quorate: ${text}`),
};

/** The log of a node inside an application. The application's logger chooses the format and the levels. */
export class ApplicationLog extends Log {
  constructor(
    node: string,
    private readonly logger = warningsOnConsole,
  ) {
    super({ node, level: 'debug', format: 'pretty', write: () => undefined });
  }

  override print(level: LogLevel | 'audit', text: string, fields: LogFields = {}): void {
    const line = onOneLine(text) + indentedStack(fields.stack);
    try {
      if (level === 'audit') this.logger.info(`audit: ${line}`);
      else this.logger[level]?.(line);
    } catch {
      // A failure in logging must not end the node.
    }
  }
}

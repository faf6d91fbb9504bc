import type { LoggerService } from '@nestjs/common';
import type { Log } from '@quorate/embed/internals';

/** Writes the messages of NestJS to the node's log. Its information about the start has the level debug. */
export class NestLogger implements LoggerService {
  constructor(private readonly target: Log) {}

  log(message: unknown): void {
    this.target.debug(String(message));
  }

  debug(message: unknown): void {
    this.target.debug(String(message));
  }

  verbose(message: unknown): void {
    this.target.debug(String(message));
  }

  warn(message: unknown): void {
    this.target.warn(String(message));
  }

  error(message: unknown, stack?: unknown): void {
    this.target.error(String(message), typeof stack === 'string' ? { stack } : {});
  }

  fatal(message: unknown): void {
    this.target.error(String(message));
  }
}

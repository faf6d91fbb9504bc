import { type ArgumentsHost, Catch, Inject, Logger } from '@nestjs/common';
import { ApplicationConfig, BaseExceptionFilter } from '@nestjs/core';
import { QuorateError } from '@quorate/client';
import { RaftError } from '@quorate/raft';
import { throwError } from 'rxjs';
import { hidesMessage, httpExceptionOf } from './http-exceptions.js';

/** Sends the response for a RaftError or QuorateError that no filter of the application catches. */
@Catch(RaftError, QuorateError)
export class RaftErrorFilter extends BaseExceptionFilter {
  readonly #logger = new Logger('Raft');

  constructor(@Inject(ApplicationConfig) config: ApplicationConfig) {
    super();
    // The filter that was added last wins. As an APP_FILTER, this one would hide those of the root module.
    config.addGlobalFilter(this);
  }

  override catch(error: RaftError | QuorateError, host: ArgumentsHost): unknown {
    if (hidesMessage(error)) {
      // The cause of a RaftError shows where an action has failed.
      const cause = error instanceof RaftError ? (error.cause as Error | undefined) : undefined;
      this.#logger.error(error.message, cause?.stack ?? error.stack);
    }
    const exception = httpExceptionOf(error);
    if (host.getType() === 'rpc') return throwError(() => exception.getResponse());
    if (host.getType() !== 'http') throw exception;
    super.catch(exception, host);
    return undefined;
  }
}

import { type ArgumentsHost, Catch, HttpException, Inject } from '@nestjs/common';
import { ApplicationConfig, BaseExceptionFilter } from '@nestjs/core';
import { RaftError, type RaftErrorCode } from '@quorate/raft';
import { throwError } from 'rxjs';

const statuses: Partial<Record<RaftErrorCode, number>> = {
  'invalid-argument': 400,
  'command-failed': 422,
  'key-reused': 422,
  overloaded: 429,
  'not-bootstrapped': 503,
  removed: 503,
  deadline: 504,
};

/** The answer for a RaftError, for your own filters. An HttpException that an action threw keeps its status and body. */
export function httpExceptionOf(error: RaftError): HttpException {
  const { code, message, outcome } = error;
  const { status, response } = (error.cause ?? {}) as { status?: unknown; response?: object };
  if (code === 'command-failed' && typeof status === 'number' && response !== undefined) {
    return new HttpException(response, status, { cause: error });
  }
  // A client can repeat the request at another replica.
  const retryable = error.retryable || code === 'stopped';
  const statusCode = statuses[code] ?? (retryable ? 503 : 409);
  return new HttpException({ statusCode, code, message, outcome, retryable }, statusCode, {
    cause: error,
  });
}

/** Answers a RaftError that no filter of the application catches. */
@Catch(RaftError)
export class RaftErrorFilter extends BaseExceptionFilter {
  constructor(@Inject(ApplicationConfig) config: ApplicationConfig) {
    super();
    // The filter that was added last wins. As an APP_FILTER, this one would hide those of the root module.
    config.addGlobalFilter(this);
  }

  override catch(error: RaftError, host: ArgumentsHost): unknown {
    const exception = httpExceptionOf(error);
    if (host.getType() === 'rpc') return throwError(() => exception.getResponse());
    if (host.getType() !== 'http') throw exception;
    super.catch(exception, host);
    return undefined;
  }
}

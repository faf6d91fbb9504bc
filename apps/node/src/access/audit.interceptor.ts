import {
  type CallHandler,
  type ExecutionContext,
  Injectable,
  type NestInterceptor,
} from '@nestjs/common';
import type { FastifyRequest } from 'fastify';
import { type Observable, tap } from 'rxjs';
import { httpErrorOf } from '../http/error-filter.js';
import { Log } from '../log/log.js';

/** A longer request is cut off in the log. */
const MAX_BODY_BYTES = 1000;

/** Logs a request with its sender and its result. It runs after the guard, so strangers cannot fill the log. */
@Injectable()
export class AuditInterceptor implements NestInterceptor {
  constructor(private readonly log: Log) {}

  intercept(context: ExecutionContext, next: CallHandler<unknown>): Observable<unknown> {
    const request = context.switchToHttp().getRequest<FastifyRequest>();
    // The address of a connection is no longer known when the client has closed it.
    const sender = { who: request.token?.name ?? 'no token', address: request.ip };
    const audit = (result: string) =>
      this.log.audit({ ...sender, what: describe(request), result });
    return next.handle().pipe(
      tap({
        complete: () => audit('done'),
        error: (error: unknown) => {
          const { status, body } = httpErrorOf(error);
          audit(`${status} ${body.code}`);
        },
      }),
    );
  }
}

function describe({ method, url, rawBody }: FastifyRequest): string {
  return `${method} ${url} ${rawBody?.toString('utf8', 0, MAX_BODY_BYTES) ?? ''}`.trimEnd();
}

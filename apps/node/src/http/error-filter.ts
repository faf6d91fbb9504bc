import { type ArgumentsHost, Catch, type ExceptionFilter } from '@nestjs/common';
import { Log } from '@quorate/embed/internals';
import type { HttpError } from '@quorate/http';
import type { FastifyReply } from 'fastify';
import { httpErrorOf } from '../http-error-of.js';

/** Sends every error in the common format, and logs the details of unexpected errors. */
@Catch()
export class ErrorFilter implements ExceptionFilter {
  constructor(private readonly log: Log) {}

  catch(error: unknown, host: ArgumentsHost): void {
    const answer = httpErrorOf(error);
    if (answer.status === 500) this.log.failure('a request failed unexpectedly', error);
    sendError(host.switchToHttp().getResponse<FastifyReply>(), answer);
  }
}

export function sendError(reply: FastifyReply, { status, body, headers }: HttpError): void {
  if (status === 429) void reply.header('retry-after', '1');
  void reply.code(status).headers(headers).type('application/json').send(body);
}

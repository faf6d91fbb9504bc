import { type ArgumentsHost, Catch, Inject } from '@nestjs/common';
import { Log } from '@quorate/embed/internals';
import type { HttpError } from '@quorate/http';
import { endText, retryText } from '@quorate/services';
import type { FastifyReply } from 'fastify';
import { httpErrorOf } from '../http-error-of.js';
import { ErrorFilter } from '../http/error-filter.js';
import { eventStreamHeaders } from './event-stream.js';

@Catch()
export class EventSourceFilter extends ErrorFilter {
  constructor(@Inject(Log) log: Log) {
    super(log);
  }

  override catch(error: unknown, host: ArgumentsHost): void {
    const reply = host.switchToHttp().getResponse<FastifyReply>();
    if (!answerEventSource(reply, httpErrorOf(error))) super.catch(error, host);
  }
}

/**
 * An `EventSource` gives up for good after any status but 200. So it gets a temporary error as the event `end`.
 * Returns false, and sends nothing, for another error or another client.
 */
export function answerEventSource(reply: FastifyReply, { status, body }: HttpError): boolean {
  const isTemporary = body.retryable || status === 503;
  if (!isTemporary || reply.request.headers.accept !== 'text/event-stream') return false;
  void reply
    .code(200)
    .headers(eventStreamHeaders)
    .send(retryText + endText(body));
  return true;
}

import { type ArgumentsHost, Catch, Inject } from '@nestjs/common';
import { Log } from '@quorate/embed/internals';
import { endText, retryText } from '@quorate/kv';
import type { FastifyReply } from 'fastify';
import { ErrorFilter, httpErrorOf } from '../http/error-filter.js';
import { eventStreamHeaders } from './event-stream.js';

/** An `EventSource` gives up for good after any status but 200. So it gets a temporary error as the event `end`. */
@Catch()
export class EventSourceFilter extends ErrorFilter {
  constructor(@Inject(Log) log: Log) {
    super(log);
  }

  override catch(error: unknown, host: ArgumentsHost): void {
    const reply = host.switchToHttp().getResponse<FastifyReply>();
    const { status, body } = httpErrorOf(error);
    const isTemporary = body.retryable || status === 503;
    if (isTemporary && reply.request.headers.accept === 'text/event-stream') {
      void reply
        .code(200)
        .headers(eventStreamHeaders)
        .send(retryText + endText(body));
    } else {
      super.catch(error, host);
    }
  }
}

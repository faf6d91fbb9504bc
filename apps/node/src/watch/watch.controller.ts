import { Controller, Get, Headers, Query, Res, UseFilters } from '@nestjs/common';
import { ApiHeader, ApiResponse, ApiTags, getSchemaPath } from '@nestjs/swagger';
import { WatchQuery } from '@quorate/contract';
import type { FastifyReply } from 'fastify';
import { clusterErrors } from '../http/api-errors.js';
import { Endpoint } from '../http/endpoint.js';
import { EventSourceFilter } from './event-source.filter.js';
import { eventStreamHeaders } from './event-stream.js';
import { WatchService } from './watch.service.js';

@ApiTags('keys')
@Controller('watch')
@UseFilters(EventSourceFilter)
export class WatchController {
  constructor(private readonly watches: WatchService) {}

  @Get()
  @Endpoint({
    summary: 'Follow keys and locks as the server-sent events reset, change, progress and end',
    role: 'reader',
    limited: 'checked',
    lasts: true,
    answer: ApiResponse({
      status: 200,
      description:
        'A stream of server-sent events. The `data` of each event is a `WatchEvent` in JSON. Its `type` is also the name of the event.',
      content: { 'text/event-stream': { schema: { $ref: getSchemaPath('WatchEvent') } } },
    }),
    errors: [413, ...clusterErrors],
  })
  @ApiHeader({ name: 'Last-Event-ID', description: 'Like `after`, and takes precedence over it.' })
  async watch(
    @Query({ schema: WatchQuery }) query: WatchQuery,
    @Headers() headers: { readonly 'last-event-id'?: string },
    @Res() reply: FastifyReply,
  ): Promise<void> {
    if (reply.request.method === 'HEAD') void reply.headers(eventStreamHeaders).send();
    else await this.watches.open(query, headers['last-event-id'], reply);
  }
}

import { Controller, Get, Query } from '@nestjs/common';
import { ApiTags } from '@nestjs/swagger';
import type { HistoryPage, HistoryQuery } from '@quorate/contract';
import { HistoryService } from '@quorate/services';
import { routes } from '@quorate/services/routes';
import { clusterErrors, Endpoint } from '../http/endpoint.js';
import { Context, type HttpContext } from '../http/http-context.js';

@ApiTags('keys')
@Controller()
export class HistoryController {
  constructor(private readonly history: HistoryService) {}

  @Get('history')
  @Endpoint(routes.getHistory, 'List the recent changes of a key or prefix, with former values', {
    rules:
      'Each node keeps its own history in memory, and drops the oldest entries. It shows deleted values, so the token must be allowed to write the key or prefix.',
    errors: clusterErrors,
  })
  getHistory(
    @Context() context: HttpContext,
    @Query({ schema: routes.getHistory.query }) query: HistoryQuery,
  ): Promise<HistoryPage> {
    return this.history.page(context, query);
  }
}

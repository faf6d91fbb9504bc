import { Controller, Get, Inject, Query } from '@nestjs/common';
import { ApiTags } from '@nestjs/swagger';
import type { LogPage, LogQuery } from '@quorate/contract';
import { inTurn, type ServedNode } from '@quorate/embed/internals';
import { kept } from '@quorate/services';
import { routes } from '@quorate/services/routes';
import { Endpoint } from '../http/endpoint.js';
import { Context, type HttpContext } from '../http/http-context.js';
import { READ_LOG } from '../injection-tokens.js';

@ApiTags('node')
@Controller('log')
export class LogController {
  constructor(@Inject(READ_LOG) private readonly readLog: ServedNode['readLog']) {}

  @Get()
  @Endpoint(routes.getLog, "Read this node's log, including uncommitted entries")
  async getLog(
    @Context() context: HttpContext,
    @Query({ schema: routes.getLog.query }) query: LogQuery,
  ): Promise<LogPage> {
    return inTurn(() => kept(context.memory, this.readLog(query)), 'scans');
  }
}

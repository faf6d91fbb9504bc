import { Controller, Get, Inject, Query } from '@nestjs/common';
import { ApiTags } from '@nestjs/swagger';
import type { LogPage, LogQuery } from '@quorate/contract';
import { inTurn, NodeMachine } from '@quorate/embed/internals';
import { RaftService } from '@quorate/nest';
import { describeStateCommand } from '@quorate/typed/internals';
import { kept, logPage } from '@quorate/services';
import { routes } from '@quorate/services/routes';
import { Endpoint } from '../http/endpoint.js';
import { Context, type HttpContext } from '../http/http-context.js';

@ApiTags('node')
@Controller('log')
export class LogController {
  constructor(
    @Inject(RaftService) private readonly raft: RaftService,
    @Inject(NodeMachine) private readonly machine: NodeMachine,
  ) {}

  @Get()
  @Endpoint(routes.getLog, "Read this node's log, including uncommitted entries")
  async getLog(
    @Context() context: HttpContext,
    @Query({ schema: routes.getLog.query }) query: LogQuery,
  ): Promise<LogPage> {
    const page = () => logPage(this.raft.node, this.machine.store, query, describeStateCommand);
    return inTurn(() => kept(context.memory, page()), 'scans');
  }
}

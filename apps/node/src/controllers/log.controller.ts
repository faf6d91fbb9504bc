import { Controller, Get, Inject, Query, Req } from '@nestjs/common';
import { ApiTags } from '@nestjs/swagger';
import type { LogPage, LogQuery } from '@quorate/contract';
import { inTurn, NodeMachine } from '@quorate/embed/internals';
import { RaftService } from '@quorate/nest';
import { describeStateCommand } from '@quorate/raft/internals';
import { kept, logPage } from '@quorate/services';
import { routes } from '@quorate/services/routes';
import type { FastifyRequest } from 'fastify';
import { Endpoint } from '../http/endpoint.js';
import { memoryOf } from '../http/request-memory.js';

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
    @Query({ schema: routes.getLog.query }) query: LogQuery,
    @Req() request: FastifyRequest,
  ): Promise<LogPage> {
    const page = () => logPage(this.raft.node, this.machine.store, query, describeStateCommand);
    return inTurn(() => kept(memoryOf(request), page()), 'scans');
  }
}

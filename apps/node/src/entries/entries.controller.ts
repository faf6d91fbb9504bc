import { Controller, Get, Header, Inject, Query } from '@nestjs/common';
import { ApiTags } from '@nestjs/swagger';
import { LogPage, LogQuery } from '@quorate/contract';
import { RaftService } from '@quorate/nest';
import { logPage } from '@quorate/observe';
import { describeStateCommand } from '@quorate/raft/internals';
import { Endpoint } from '../http/endpoint.js';

@ApiTags('node')
@Controller('log')
export class EntriesController {
  constructor(@Inject(RaftService) private readonly raft: RaftService) {}

  @Get()
  @Endpoint({ summary: "Read this node's log, committed or not", role: 'reader', answer: LogPage })
  @Header('cache-control', 'no-store')
  getLog(@Query({ schema: LogQuery }) query: LogQuery): LogPage {
    return logPage(this.raft.node, query, describeStateCommand);
  }
}

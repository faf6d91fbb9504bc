import { Controller, Get, Header, Inject, Req } from '@nestjs/common';
import { RouteConfig } from '@nestjs/platform-fastify';
import type { LogPage } from '@quorate/contract';
import type { FastifyRequest } from 'fastify';
import { wholeNumber } from '@quorate/http';
import { RaftService } from '@quorate/nest';
import { logPage } from '@quorate/observe';

const MAX_LIMIT = 500;

/** The entries of this node's Raft log, committed or not. */
@Controller('log')
export class EntriesController {
  constructor(@Inject(RaftService) private readonly raft: RaftService) {}

  /** Without `from`, returns the latest entries. */
  @Get()
  @Header('cache-control', 'no-store')
  @RouteConfig({ parameters: ['from', 'limit'] })
  page(@Req() { fields }: FastifyRequest): LogPage {
    return logPage(this.raft.node, {
      ...wholeNumber(fields, 'limit', 1, MAX_LIMIT),
      ...wholeNumber(fields, 'from', 0),
    });
  }
}

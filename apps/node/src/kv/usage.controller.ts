import { Controller, Get, Query, Req } from '@nestjs/common';
import { ApiTags } from '@nestjs/swagger';
import { FolderPage, FoldersQuery, Usage, UsageQuery } from '@quorate/contract';
import { KvStateMachine } from '@quorate/kv';
import { KvService, UsageService } from '@quorate/services';
import type { FastifyRequest } from 'fastify';
import { clusterErrors } from '../http/api-errors.js';
import { Endpoint } from '../http/endpoint.js';
import { withMemory } from '../http/request-memory.js';

@ApiTags('keys')
@Controller()
export class UsageController {
  readonly #service: UsageService;

  constructor(kv: KvService, machine: KvStateMachine) {
    this.#service = new UsageService(kv, machine);
  }

  @Get('usage')
  @Endpoint({
    summary: 'Find the largest folders and keys',
    role: 'reader',
    limited: 'checked',
    answer: Usage,
    errors: clusterErrors,
  })
  getUsage(
    @Query({ schema: UsageQuery }) query: UsageQuery,
    @Req() request: FastifyRequest,
  ): Promise<Usage> {
    return this.#service.usage(withMemory(request, query));
  }

  @Get('folders')
  @Endpoint({
    summary: 'List the folders under a prefix with their sizes, and then its keys',
    role: 'reader',
    limited: 'checked',
    answer: FolderPage,
    errors: clusterErrors,
  })
  listFolders(
    @Query({ schema: FoldersQuery }) query: FoldersQuery,
    @Req() request: FastifyRequest,
  ): Promise<FolderPage> {
    return this.#service.folder(withMemory(request, query));
  }
}

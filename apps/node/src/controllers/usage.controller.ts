import { Controller, Get, Query, Req } from '@nestjs/common';
import { ApiTags } from '@nestjs/swagger';
import type { FolderPage, FoldersQuery, Usage, UsageQuery } from '@quorate/contract';
import { UsageService } from '@quorate/services';
import { routes } from '@quorate/services/routes';
import type { FastifyRequest } from 'fastify';
import { clusterErrors, Endpoint } from '../http/endpoint.js';
import { withMemory } from '../http/request-memory.js';

@ApiTags('keys')
@Controller()
export class UsageController {
  constructor(private readonly service: UsageService) {}

  @Get('usage')
  @Endpoint(routes.getUsage, 'Find the largest folders and keys', { errors: clusterErrors })
  getUsage(
    @Query({ schema: routes.getUsage.query }) query: UsageQuery,
    @Req() request: FastifyRequest,
  ): Promise<Usage> {
    return this.service.usage(withMemory(request, query));
  }

  @Get('folders')
  @Endpoint(
    routes.listFolders,
    'List the folders under a prefix with their sizes, and then its keys',
    { errors: clusterErrors },
  )
  listFolders(
    @Query({ schema: routes.listFolders.query }) query: FoldersQuery,
    @Req() request: FastifyRequest,
  ): Promise<FolderPage> {
    return this.service.folder(withMemory(request, query));
  }
}

import { Body, Controller, Delete, Get, Param, Post, Query, Req } from '@nestjs/common';
import { ApiTags } from '@nestjs/swagger';
import type {
  GrantLeaseQuery,
  LeaseDetails,
  LeaseGranted,
  LeaseList,
  LeasePath,
  LeasesQuery,
  ReadQuery,
  Removed,
  RenewalList,
  RenewalRequest,
  WriteQuery,
} from '@quorate/contract';
import { LeaseService } from '@quorate/services';
import { routes } from '@quorate/services/routes';
import type { FastifyRequest } from 'fastify';
import { Audit, withEnding } from '../access/audit.js';
import { withCaller, writeOptionsOf } from '../access/caller.js';
import { formBody } from '../http/bodies.js';
import { clusterErrors, Endpoint } from '../http/endpoint.js';
import { withMemory } from '../http/request-memory.js';
import { ApiRepeatable } from '../openapi/descriptions.js';

@ApiTags('leases')
@Controller('leases')
export class LeasesController {
  constructor(
    private readonly leases: LeaseService,
    private readonly audit: Audit,
  ) {}

  @Post()
  @Endpoint(routes.grantLease, 'Grant a lease', { body: formBody(), errors: [507] })
  @ApiRepeatable()
  grantLease(
    @Query({ schema: routes.grantLease.query }) query: GrantLeaseQuery,
    @Req() request: FastifyRequest,
  ): Promise<LeaseGranted> {
    return this.leases.grant(query.ttlMs, writeOptionsOf(request, query));
  }

  @Get()
  @Endpoint(routes.listLeases, 'List leases', { errors: clusterErrors })
  listLeases(
    @Query({ schema: routes.listLeases.query }) query: LeasesQuery,
    @Req() request: FastifyRequest,
  ): Promise<LeaseList> {
    return this.leases.list(withMemory(request, query));
  }

  @Get(':id')
  @Endpoint(routes.getLease, 'Read a lease with its keys and locks', {
    errors: [404, ...clusterErrors],
  })
  getLease(
    @Param({ schema: routes.getLease.params }) { id }: LeasePath,
    @Query({ schema: routes.getLease.query }) query: ReadQuery,
    @Req() request: FastifyRequest,
  ): Promise<LeaseDetails> {
    return this.leases.get(id, withMemory(request, query));
  }

  @Post(':id/renew')
  @Endpoint(routes.renewLease, 'Renew a lease', {
    errors: [404, ...clusterErrors],
  })
  renewLease(
    @Param({ schema: routes.renewLease.params }) { id }: LeasePath,
    @Query({ schema: routes.renewLease.query }) query: WriteQuery,
    @Req() request: FastifyRequest,
  ): Promise<LeaseGranted> {
    return this.leases.renew(id, withCaller(request, query));
  }

  @Post('renew')
  @Endpoint(routes.renewLeases, 'Renew several leases, and list their lock requests', {
    errors: clusterErrors,
  })
  renewLeases(
    @Body({ schema: routes.renewLeases.body }) { ids }: RenewalRequest,
    @Query({ schema: routes.renewLeases.query }) query: WriteQuery,
    @Req() request: FastifyRequest,
  ): Promise<RenewalList> {
    return this.leases.renewAll(ids, withCaller(request, query));
  }

  @Delete(':id')
  @Endpoint(routes.revokeLease, 'Revoke a lease, remove its keys and release its locks', {
    errors: clusterErrors,
  })
  revokeLease(
    @Param({ schema: routes.revokeLease.params }) { id }: LeasePath,
    @Query({ schema: routes.revokeLease.query }) query: WriteQuery,
    @Req() request: FastifyRequest,
  ): Promise<Removed> {
    return this.audit.recordEnding(request, this.leases.revoke(id, withEnding(request, query)));
  }
}

import { Body, Controller, Delete, Get, Headers, Param, Post, Query, Req } from '@nestjs/common';
import { ApiTags } from '@nestjs/swagger';
import {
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
import { LeaseService, type RequestHeaders, writeOptions } from '@quorate/services';
import type { FastifyRequest } from 'fastify';
import { Audit, withEnding } from '../access/audit.js';
import { withCaller } from '../access/caller.js';
import { clusterErrors } from '../http/api-errors.js';
import { formBody } from '../http/bodies/form-body.js';
import { jsonBody } from '../http/bodies/json-body.js';
import { Endpoint } from '../http/endpoint.js';
import { withMemory } from '../http/request-memory.js';
import { ApiRepeatable } from '../kv/descriptions.js';

@ApiTags('leases')
@Controller('leases')
export class LeasesController {
  constructor(
    private readonly leases: LeaseService,
    private readonly audit: Audit,
  ) {}

  @Post()
  @Endpoint({
    summary: 'Get a new lease',
    role: 'writer',
    limited: 'checked',
    body: formBody(),
    answer: LeaseGranted,
    errors: [507],
  })
  @ApiRepeatable()
  grantLease(
    @Query({ schema: GrantLeaseQuery }) query: GrantLeaseQuery,
    @Headers() headers: RequestHeaders,
    @Req() request: FastifyRequest,
  ): Promise<LeaseGranted> {
    return this.leases.grant(query.ttlMs, writeOptions(withCaller(request, query), headers));
  }

  @Get()
  @Endpoint({
    summary: 'List leases',
    role: 'reader',
    limited: 'checked',
    answer: LeaseList,
    errors: clusterErrors,
  })
  listLeases(
    @Query({ schema: LeasesQuery }) query: LeasesQuery,
    @Req() request: FastifyRequest,
  ): Promise<LeaseList> {
    return this.leases.list(withMemory(request, query));
  }

  @Get(':id')
  @Endpoint({
    summary: 'Read a lease with its keys and locks',
    role: 'reader',
    limited: 'checked',
    answer: LeaseDetails,
    errors: [404, ...clusterErrors],
  })
  getLease(
    @Param({ schema: LeasePath }) { id }: LeasePath,
    @Query({ schema: ReadQuery }) query: ReadQuery,
    @Req() request: FastifyRequest,
  ): Promise<LeaseDetails> {
    return this.leases.get(id, withMemory(request, query));
  }

  @Post(':id/renew')
  @Endpoint({
    summary: 'Start the TTL of a lease again',
    role: 'writer',
    limited: 'checked',
    answer: LeaseGranted,
    errors: [404, ...clusterErrors],
  })
  renewLease(
    @Param({ schema: LeasePath }) { id }: LeasePath,
    @Query({ schema: WriteQuery }) query: WriteQuery,
    @Req() request: FastifyRequest,
  ): Promise<LeaseGranted> {
    return this.leases.renew(id, withCaller(request, query));
  }

  @Post('renew')
  @Endpoint({
    summary: 'Renew several leases, and list their requests for locks',
    role: 'writer',
    limited: 'checked',
    body: jsonBody(),
    answer: RenewalList,
    errors: clusterErrors,
  })
  renewLeases(
    @Body({ schema: RenewalRequest }) { ids }: RenewalRequest,
    @Query({ schema: WriteQuery }) query: WriteQuery,
    @Req() request: FastifyRequest,
  ): Promise<RenewalList> {
    return this.leases.renewAll(ids, withCaller(request, query));
  }

  @Delete(':id')
  @Endpoint({
    summary: 'End a lease, remove its keys and release its locks',
    role: 'writer',
    limited: 'checked',
    answer: Removed,
    errors: clusterErrors,
  })
  revokeLease(
    @Param({ schema: LeasePath }) { id }: LeasePath,
    @Query({ schema: WriteQuery }) query: WriteQuery,
    @Req() request: FastifyRequest,
  ): Promise<Removed> {
    return this.audit.recordEnding(request, this.leases.revoke(id, withEnding(request, query)));
  }
}

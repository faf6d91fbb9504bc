import { Body, Controller, Delete, Get, Param, Post, Query } from '@nestjs/common';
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
import { clusterErrors, Endpoint } from '../http/endpoint.js';
import { Context, type HttpContext } from '../http/http-context.js';
import { ApiRepeatable } from '../openapi/descriptions.js';

@ApiTags('leases')
@Controller('leases')
export class LeasesController {
  constructor(private readonly leases: LeaseService) {}

  @Post()
  @Endpoint(routes.grantLease, 'Grant a lease', { errors: [507] })
  @ApiRepeatable()
  grantLease(
    @Context() context: HttpContext,
    @Query({ schema: routes.grantLease.query }) query: GrantLeaseQuery,
  ): Promise<LeaseGranted> {
    return this.leases.grant(context, query);
  }

  @Get()
  @Endpoint(routes.listLeases, 'List leases', { errors: clusterErrors })
  listLeases(
    @Context() context: HttpContext,
    @Query({ schema: routes.listLeases.query }) query: LeasesQuery,
  ): Promise<LeaseList> {
    return this.leases.list(context, query);
  }

  @Get(':id')
  @Endpoint(routes.getLease, 'Read a lease with its keys and locks', {
    errors: [404, ...clusterErrors],
  })
  getLease(
    @Context() context: HttpContext,
    @Param({ schema: routes.getLease.params }) { id }: LeasePath,
    @Query({ schema: routes.getLease.query }) query: ReadQuery,
  ): Promise<LeaseDetails> {
    return this.leases.get(context, id, query);
  }

  @Post(':id/renew')
  @Endpoint(routes.renewLease, 'Renew a lease', {
    errors: [404, ...clusterErrors],
  })
  renewLease(
    @Context() context: HttpContext,
    @Param({ schema: routes.renewLease.params }) { id }: LeasePath,
    @Query({ schema: routes.renewLease.query }) query: WriteQuery,
  ): Promise<LeaseGranted> {
    return this.leases.renew(context, id, query);
  }

  @Post('renew')
  @Endpoint(routes.renewLeases, 'Renew several leases, and list their lock requests', {
    errors: clusterErrors,
  })
  renewLeases(
    @Context() context: HttpContext,
    @Body({ schema: routes.renewLeases.body }) { ids }: RenewalRequest,
    @Query({ schema: routes.renewLeases.query }) query: WriteQuery,
  ): Promise<RenewalList> {
    return this.leases.renewAll(context, ids, query);
  }

  @Delete(':id')
  @Endpoint(routes.revokeLease, 'Revoke a lease, remove its keys and release its locks', {
    errors: clusterErrors,
  })
  revokeLease(
    @Context() context: HttpContext,
    @Param({ schema: routes.revokeLease.params }) { id }: LeasePath,
    @Query({ schema: routes.revokeLease.query }) query: WriteQuery,
  ): Promise<Removed> {
    return this.leases.revoke(context, id, query);
  }
}

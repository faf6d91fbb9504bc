import { Controller, Delete, Get, Put, Query, Req } from '@nestjs/common';
import { ApiTags } from '@nestjs/swagger';
import type {
  LimitsQuery,
  PrefixLimitList,
  Removed,
  RemoveLimitQuery,
  SetLimitQuery,
  Written,
} from '@quorate/contract';
import { LimitService } from '@quorate/services';
import { routes } from '@quorate/services/routes';
import type { FastifyRequest } from 'fastify';
import { withCaller } from '../access/caller.js';
import { clusterErrors, Endpoint } from '../http/endpoint.js';
import { withMemory } from '../http/request-memory.js';

const changeErrors = [...clusterErrors, 413] as const;

@ApiTags('keys')
@Controller()
export class LimitsController {
  constructor(private readonly limits: LimitService) {}

  @Get('limits')
  @Endpoint(routes.listLimits, 'List prefix limits and their usage', {
    errors: clusterErrors,
  })
  listLimits(
    @Query({ schema: routes.listLimits.query }) query: LimitsQuery,
    @Req() request: FastifyRequest,
  ): Promise<PrefixLimitList> {
    return this.limits.list(withMemory(request, query));
  }

  @Put('limits')
  @Endpoint(routes.setLimit, 'Set a prefix limit', { errors: changeErrors })
  setLimit(
    @Query({ schema: routes.setLimit.query }) query: SetLimitQuery,
    @Req() request: FastifyRequest,
  ): Promise<Written> {
    return this.limits.set(withCaller(request, query));
  }

  @Delete('limits')
  @Endpoint(routes.removeLimit, 'Remove a prefix limit', { errors: changeErrors })
  removeLimit(
    @Query({ schema: routes.removeLimit.query }) query: RemoveLimitQuery,
    @Req() request: FastifyRequest,
  ): Promise<Removed> {
    return this.limits.remove(withCaller(request, query));
  }
}

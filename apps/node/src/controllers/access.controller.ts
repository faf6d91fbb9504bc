import { Controller, Get, Req } from '@nestjs/common';
import { ApiTags } from '@nestjs/swagger';
import type { Access } from '@quorate/contract';
import { routes } from '@quorate/services/routes';
import type { FastifyRequest } from 'fastify';
import { accessOf } from '../access/caller.js';
import { Endpoint, WithoutQuery } from '../http/endpoint.js';

@ApiTags('node')
@Controller('access')
export class AccessController {
  @Get()
  @Endpoint(routes.getAccess, "Read your token's name, role and scope")
  getAccess(@Req() request: FastifyRequest, @WithoutQuery() _query: unknown): Access {
    return accessOf(request.token);
  }
}

import { Controller, Get, Query, Req } from '@nestjs/common';
import { ApiTags } from '@nestjs/swagger';
import { Access, NoQuery } from '@quorate/contract';
import type { FastifyRequest } from 'fastify';
import { Endpoint } from './endpoint.js';
import { accessOf } from '../access/caller.js';

@ApiTags('node')
@Controller('access')
export class AccessController {
  @Get()
  @Endpoint({
    summary: 'Read the name, the role and the limits of your token',
    role: 'reader',
    limited: 'allowed',
    answer: Access,
  })
  getAccess(@Query({ schema: NoQuery }) _query: NoQuery, @Req() request: FastifyRequest): Access {
    return accessOf(request.token);
  }
}

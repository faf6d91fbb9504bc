import { Controller, Param, Post, Query, Req } from '@nestjs/common';
import { ApiParam, ApiTags } from '@nestjs/swagger';
import { Touched, TouchKeyQuery, TouchQuery } from '@quorate/contract';
import { KvService } from '@quorate/services';
import type { FastifyRequest } from 'fastify';
import { writeOptionsOf } from '../access/caller.js';
import { Endpoint } from '../http/endpoint.js';
import { ApiWrite, keyInPath } from './descriptions.js';

/** A new TTL or lease for a key, without its value. */
@ApiTags('keys')
@Controller('touch')
export class TouchController {
  constructor(private readonly kv: KvService) {}

  @Post('*')
  @Endpoint({
    summary: 'Give a key a new TTL or lease',
    role: 'writer',
    limited: 'checked',
    answer: Touched,
    errors: [507],
  })
  @ApiParam(keyInPath)
  @ApiWrite()
  touchKey(
    @Param('*') key: string,
    @Query({ schema: TouchQuery }) query: TouchQuery,
    @Req() request: FastifyRequest,
  ): Promise<Touched> {
    return this.kv.touch(key, writeOptionsOf(request, query));
  }

  @Post()
  @Endpoint({
    summary: 'Give the key in the query a new TTL or lease',
    role: 'writer',
    limited: 'checked',
    answer: Touched,
    errors: [507],
  })
  @ApiWrite()
  touchNamedKey(
    @Query({ schema: TouchKeyQuery }) query: TouchKeyQuery,
    @Req() request: FastifyRequest,
  ): Promise<Touched> {
    return this.touchKey(query.key, query, request);
  }
}
